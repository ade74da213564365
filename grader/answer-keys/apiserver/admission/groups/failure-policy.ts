import { type AdmissionPlugin, ApiError, NoAnswerError } from 'course/kit';
import { expect, it } from 'vitest';
import { changeObject, checkObject } from '#exercise/apiserver/admission';
import { createRequest, FakePlugins, labelsOf } from '../objects.ts';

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
    const message =
      'Internal error occurred: failed calling webhook "team.example.com": connection refused';
    expect(catchApiError(() => changeObject(chain, createRequest()))).toEqual([500, message]);
    expect(catchApiError(() => checkObject(chain, createRequest()))).toEqual([500, message]);
    const strict = plugins.unreachable('strict', { failurePolicy: 'Fail' });
    expect(catchApiError(() => checkObject([strict], createRequest()))?.[0]).toBe(500);
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'team.example.com is called',
      'team.example.com is called',
      'strict is called',
    ]);
  });

  it("continues if a plugin with failurePolicy Ignore doesn't respond (rule 9)", () => {
    const plugins = new FakePlugins();
    const down = plugins.unreachable('down', { failurePolicy: 'Ignore' });
    const object = changeObject([plugins.adding('a'), down, plugins.adding('b')], createRequest());
    expect(labelsOf(object)).toEqual({ a: 'yes', b: 'yes' });
    expect(() => checkObject([down, plugins.rejecting('a')], createRequest({ a: 'x' }))).toThrow(
      'no a',
    );
  });

  it('counts an unresponsive plugin as called, so it can be reinvoked (rules 4 and 9)', () => {
    const plugins = new FakePlugins();
    const down = plugins.unreachable('down', {
      failurePolicy: 'Ignore',
      reinvocationPolicy: 'IfNeeded',
    });
    changeObject([down, plugins.adding('b')], createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'down is called',
      'b sees no labels',
      'down is called',
    ]);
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
    const object = changeObject([slow, plugins.adding('b')], createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'slow sees no labels',
      'b sees slow',
      'slow sees slow and b',
    ]);
    expect(labelsOf(object)).toEqual({ slow: 'yes', b: 'yes' });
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
    expect(
      catchApiError(() => changeObject([slow, plugins.adding('b')], createRequest()))?.[0],
      'The error code',
    ).toBe(500);
  });

  it("doesn't reinvoke an unresponsive plugin if the object is unchanged (rules 4 and 9)", () => {
    const plugins = new FakePlugins();
    const down = plugins.unreachable('down', {
      failurePolicy: 'Ignore',
      reinvocationPolicy: 'IfNeeded',
    });
    changeObject([plugins.adding('a'), down], createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'down is called',
    ]);
  });

  it('propagates rejections and other errors, even with failurePolicy Ignore (rules 7, 9 and 10)', () => {
    const plugins = new FakePlugins();
    const failOpen = { failurePolicy: 'Ignore' } as const;
    const check = () => checkObject([plugins.rejecting('a', failOpen)], createRequest({ a: 'x' }));
    expect(catchApiError(check)).toEqual([403, 'no a']);
    const broken = plugins.mutating(
      'broken',
      () => {
        throw new TypeError('a bug in the plugin');
      },
      failOpen,
    );
    expect(() => changeObject([broken], createRequest())).toThrow('a bug in the plugin');
  });

  it("doesn't call a plugin with side effects in a dry run (rule 8)", () => {
    const plugins = new FakePlugins();
    const dry = createRequest({}, { dryRun: true });
    const message = 'admission webhook "a" does not support dry run';
    for (const sideEffects of ['Some', 'Unknown'] as const) {
      const chain = [plugins.adding('a', { sideEffects, failurePolicy: 'Ignore' })];
      expect(catchApiError(() => changeObject(chain, dry))).toEqual([400, message]);
      expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([]);
    }
    const chain = [plugins.rejecting('a', { name: 'a', sideEffects: 'Some' })];
    expect(catchApiError(() => checkObject(chain, dry))).toEqual([400, message]);
  });

  it('still calls the plugins in order in a dry run (rules 7 and 8)', () => {
    const plugins = new FakePlugins();
    const chain = [plugins.rejecting('a'), plugins.rejecting('b', { sideEffects: 'Some' })];
    const dry = createRequest({ a: 'x' }, { dryRun: true });
    expect(catchApiError(() => checkObject(chain, dry))).toEqual([403, 'no a']);
  });

  it('calls plugins without side effects in a dry run, and all plugins otherwise (rule 8)', () => {
    const countCalls = (chain: (plugins: FakePlugins) => AdmissionPlugin, dryRun: boolean) => {
      const plugins = new FakePlugins();
      changeObject([chain(plugins)], createRequest({}, { dryRun }));
      return plugins.calls.length;
    };
    expect(
      countCalls((plugins) => plugins.adding('a'), true),
      'How many times the plugin was called',
    ).toBe(1);
    expect(
      countCalls((plugins) => plugins.adding('a', { sideEffects: 'None' }), true),
      'How many times the plugin was called',
    ).toBe(1);
    expect(
      countCalls((plugins) => plugins.adding('a', { sideEffects: 'NoneOnDryRun' }), true),
      'How many times the plugin was called',
    ).toBe(1);
    expect(
      countCalls((plugins) => plugins.adding('a', { sideEffects: 'Some' }), false),
      'How many times the plugin was called',
    ).toBe(1);
  });

  it('allows a dry run if the plugin with side effects lacks the method (rule 8)', () => {
    const plugins = new FakePlugins();
    const dry = createRequest({}, { dryRun: true });
    expect(changeObject([plugins.rejecting('a', { sideEffects: 'Some' })], dry)).toEqual(
      dry.object,
    );
    expect(checkObject([plugins.adding('a', { sideEffects: 'Some' })], dry)).toBeUndefined();
  });

  it("allows a dry run if the plugin with side effects doesn't handle the request (rule 8)", () => {
    const plugins = new FakePlugins();
    const other = { handles: () => false, sideEffects: 'Some' } as const;
    const dry = createRequest({ a: 'x' }, { dryRun: true });
    expect(changeObject([plugins.adding('b', other)], dry)).toEqual(dry.object);
    expect(checkObject([plugins.rejecting('a', other)], dry)).toBeUndefined();
  });
}

/**
 * Runs an action and returns the code and message of the ApiError it throws, or undefined if it
 * succeeds.
 */
function catchApiError(action: () => unknown): [code: number, message: string] | undefined {
  try {
    action();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return [error.code, error.message];
  }
  return undefined;
}
