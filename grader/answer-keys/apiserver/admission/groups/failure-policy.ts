import { type AdmissionPlugin, ApiError, NoAnswerError } from 'course/kit';
import { expect, it } from 'vitest';
import { changeObject, checkObject } from '#exercise/apiserver/admission';
import {
  createRequest,
  expectCalls,
  expectLabels,
  expectSuccess,
  FakePlugins,
} from '../objects.ts';

/**
 * Tests admission plugins that don't respond, and those that must not be called in a dry run.
 * `changeObject` runs the mutating plugins, with a second round for any that need reinvoking, and
 * `checkObject` runs the validating ones. `adding('a')` is a plugin that adds the label `a`, and
 * `rejecting('a')` rejects objects with it. Rule numbers refer to the exercise's brief.md.
 */
export function testFailurePolicy(): void {
  it("rejects the request if a required plugin doesn't respond (rule 9)", () => {
    const plugins = new FakePlugins();
    const chain = [plugins.unreachable('team.example.com'), plugins.adding('b')];
    const note = 'The first plugin throws a NoAnswerError, and has no failurePolicy';
    const message =
      'Internal error occurred: failed calling webhook "team.example.com": connection refused';
    expectApiError(() => changeObject(chain, createRequest()), note, 500, message);
    expectApiError(() => checkObject(chain, createRequest()), note, 500, message);
    const strict = plugins.unreachable('strict', { failurePolicy: 'Fail' });
    expectApiError(
      () => checkObject([strict], createRequest()),
      'The plugin throws a NoAnswerError, and its failurePolicy is Fail',
      500,
    );
    expectCalls(
      plugins,
      'In each of the three requests, the first plugin throws a NoAnswerError, which stops the chain',
    ).toEqual([
      '`team.example.com` is called',
      '`team.example.com` is called',
      '`strict` is called',
    ]);
  });

  it("continues if a plugin with failurePolicy Ignore doesn't respond (rule 9)", () => {
    const plugins = new FakePlugins();
    const down = plugins.unreachable('down', { failurePolicy: 'Ignore' });
    const object = expectSuccess(
      () => changeObject([plugins.adding('a'), down, plugins.adding('b')], createRequest()),
      'The plugin `down` throws a NoAnswerError, and its failurePolicy is Ignore',
    );
    expectLabels(
      object,
      '`a` and `b` each add a label. Between them, `down` (Ignore) throws a NoAnswerError',
    ).toEqual({ a: 'yes', b: 'yes' });
    expect(
      () => checkObject([down, plugins.rejecting('a')], createRequest({ a: 'x' })),
      '`down` (Ignore) throws a NoAnswerError, and the next plugin rejects the object. Compared: what your function returns or throws',
    ).toThrow('no a');
  });

  it('counts an unresponsive plugin as called, so it can be reinvoked (rules 4 and 9)', () => {
    const plugins = new FakePlugins();
    const down = plugins.unreachable('down', {
      failurePolicy: 'Ignore',
      reinvocationPolicy: 'IfNeeded',
    });
    changeObject([down, plugins.adding('b')], createRequest());
    expectCalls(
      plugins,
      'Rule 9: `down` (Ignore, IfNeeded) throws a NoAnswerError, and then `b` adds a label',
    ).toEqual(['`down` is called', '`b` sees no labels', '`down` is called']);
  });

  it("leaves the object alone if a plugin doesn't respond in the second round (rule 9)", () => {
    const plugins = new FakePlugins();
    const slow = plugins.mutating(
      'slow',
      (labels) => {
        if ('b' in labels) throw new NoAnswerError('too slow');
        return { ...labels, slow: 'yes' };
      },
      { failurePolicy: 'Ignore', reinvocationPolicy: 'IfNeeded' },
    );
    const object = expectSuccess(
      () => changeObject([slow, plugins.adding('b')], createRequest()),
      '`slow` (Ignore, IfNeeded) throws a NoAnswerError on its second call',
    );
    expectCalls(
      plugins,
      '`slow` (Ignore, IfNeeded) throws a NoAnswerError on its second call',
    ).toEqual(['`slow` sees no labels', '`b` sees label `slow`', '`slow` sees labels `slow`, `b`']);
    expectLabels(
      object,
      '`slow` and `b` each add a label. Then `slow` (Ignore) throws a NoAnswerError',
    ).toEqual({ slow: 'yes', b: 'yes' });
  });

  it("rejects the request if a required plugin doesn't respond in the second round (rule 9)", () => {
    const plugins = new FakePlugins();
    const slow = plugins.mutating(
      'slow',
      (labels) => {
        if ('b' in labels) throw new NoAnswerError('too slow');
        return labels;
      },
      { reinvocationPolicy: 'IfNeeded' },
    );
    expectApiError(
      () => changeObject([slow, plugins.adding('b')], createRequest()),
      '`slow` throws a NoAnswerError on its second call, and has no failurePolicy',
      500,
    );
  });

  it("doesn't reinvoke an unresponsive plugin if the object is unchanged (rules 4 and 9)", () => {
    const plugins = new FakePlugins();
    const down = plugins.unreachable('down', {
      failurePolicy: 'Ignore',
      reinvocationPolicy: 'IfNeeded',
    });
    changeObject([plugins.adding('a'), down], createRequest());
    expectCalls(
      plugins,
      'Rules 9 and 4: `down` (Ignore, IfNeeded) throws a NoAnswerError, and nothing changes the object after that',
    ).toEqual(['`a` sees no labels', '`down` is called']);
  });

  it('propagates rejections and other errors, even with failurePolicy Ignore (rules 7, 9 and 10)', () => {
    const plugins = new FakePlugins();
    const failOpen = { failurePolicy: 'Ignore' } as const;
    const check = () => checkObject([plugins.rejecting('a', failOpen)], createRequest({ a: 'x' }));
    expectApiError(
      check,
      "Rule 10: The plugin throws an ApiError 403, which isn't a NoAnswerError",
      403,
      'no a',
    );
    const broken = plugins.mutating(
      'broken',
      () => {
        throw new TypeError('a bug in the plugin');
      },
      failOpen,
    );
    expect(
      () => changeObject([broken], createRequest()),
      "Rule 10: The plugin throws a TypeError, which isn't a NoAnswerError. Compared: what your function returns or throws",
    ).toThrow('a bug in the plugin');
  });

  it("doesn't call a plugin with side effects in a dry run (rule 8)", () => {
    const plugins = new FakePlugins();
    const dry = createRequest({}, { dryRun: true });
    const message = 'admission webhook "a" does not support dry run';
    for (const sideEffects of ['Some', 'Unknown'] as const) {
      const chain = [plugins.adding('a', { sideEffects, failurePolicy: 'Ignore' })];
      expectApiError(
        () => changeObject(chain, dry),
        `This is a dry run, and the plugin's sideEffects is ${sideEffects}`,
        400,
        message,
      );
      expectCalls(
        plugins,
        `This is a dry run, and the plugin's sideEffects is ${sideEffects}`,
      ).toEqual([]);
    }
    const chain = [plugins.rejecting('a', { name: 'a', sideEffects: 'Some' })];
    expectApiError(
      () => checkObject(chain, dry),
      "This is a dry run, and the validating plugin's sideEffects is Some",
      400,
      message,
    );
  });

  it('still calls the plugins in order in a dry run (rules 7 and 8)', () => {
    const plugins = new FakePlugins();
    const chain = [plugins.rejecting('a'), plugins.rejecting('b', { sideEffects: 'Some' })];
    const dry = createRequest({ a: 'x' }, { dryRun: true });
    expectApiError(
      () => checkObject(chain, dry),
      'Rule 8: `no-a` rejects the object, so the chain never reaches `no-b`, which has side effects',
      403,
      'no a',
    );
  });

  it('calls plugins without side effects in a dry run, and all plugins otherwise (rule 8)', () => {
    const cases: [Partial<AdmissionPlugin>, dryRun: boolean][] = [
      [{}, true],
      [{ sideEffects: 'None' }, true],
      [{ sideEffects: 'NoneOnDryRun' }, true],
      [{ sideEffects: 'Some' }, false],
    ];
    for (const [overrides, dryRun] of cases) {
      const plugins = new FakePlugins();
      const note = `dryRun is ${dryRun}, and sideEffects is ${overrides.sideEffects ?? 'missing'}`;
      expectSuccess(
        () => changeObject([plugins.adding('a', overrides)], createRequest({}, { dryRun })),
        note,
      );
      expect(plugins.calls.length, `${note}. Compared: the number of calls to change`).toBe(1);
    }
  });

  it('allows a dry run if the plugin with side effects lacks the method (rule 8)', () => {
    const plugins = new FakePlugins();
    const dry = createRequest({}, { dryRun: true });
    expect(
      expectSuccess(
        () => changeObject([plugins.rejecting('a', { sideEffects: 'Some' })], dry),
        'The plugin has no change method, so changeObject must skip it before looking at its sideEffects',
      ),
    ).toEqual(dry.object);
    expect(
      expectSuccess(
        () => checkObject([plugins.adding('a', { sideEffects: 'Some' })], dry),
        'The plugin has no check method, so checkObject must skip it before looking at its sideEffects',
      ),
    ).toBeUndefined();
  });

  it("allows a dry run if the plugin with side effects doesn't handle the request (rule 8)", () => {
    const plugins = new FakePlugins();
    const note =
      "The plugin's handles returns false, so your code must skip it before looking at its sideEffects";
    const other = { handles: () => false, sideEffects: 'Some' } as const;
    const dry = createRequest({ a: 'x' }, { dryRun: true });
    expect(expectSuccess(() => changeObject([plugins.adding('b', other)], dry), note)).toEqual(
      dry.object,
    );
    expect(
      expectSuccess(() => checkObject([plugins.rejecting('a', other)], dry), note),
    ).toBeUndefined();
  });
}

/** Expects an action to throw an ApiError with this code and, if one is specified, this message. */
function expectApiError(action: () => unknown, note: string, code: number, message?: string): void {
  let thrown: Error | undefined;
  let outcome = 'returns without an error';
  try {
    action();
  } catch (error) {
    if (!(error instanceof ApiError || error instanceof NoAnswerError)) throw error;
    thrown = error;
    outcome =
      error instanceof ApiError
        ? `throws ApiError ${JSON.stringify(error.code)}`
        : "throws the plugin's NoAnswerError";
  }
  expect(outcome, `${note}. Compared: what your function returns or throws`).toBe(
    `throws ApiError ${code}`,
  );
  if (message) expect(thrown?.message, `${note}. Compared: the error's message`).toBe(message);
}
