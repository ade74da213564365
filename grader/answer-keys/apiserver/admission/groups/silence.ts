import { type AdmissionPlugin, ApiError, NoAnswerError } from 'course/kit';
import { expect, it } from 'vitest';
import { changeObject, checkObject } from '#exercise/apiserver/admission';
import { creating, labelsOf, Plugins } from '../objects.ts';

/** Checks what becomes of a request if a plugin does not answer, or must not be asked. */
export function checkSilence(): void {
  it("rejects the request if a required plugin doesn't respond (rule 9)", () => {
    const plugins = new Plugins();
    const chain = [plugins.silent('team.example.com'), plugins.adding('b')];
    const message =
      'Internal error occurred: failed calling webhook "team.example.com": connection refused';
    expect(refusal(() => changeObject(chain, creating()))).toEqual([500, message]);
    expect(refusal(() => checkObject(chain, creating()))).toEqual([500, message]);
    const strict = plugins.silent('strict', { failurePolicy: 'Fail' });
    expect(refusal(() => checkObject([strict], creating()))?.[0]).toBe(500);
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'team.example.com is called',
      'team.example.com is called',
      'strict is called',
    ]);
  });

  it("continues if a plugin with failurePolicy Ignore doesn't respond (rule 9)", () => {
    const plugins = new Plugins();
    const silent = plugins.silent('down', { failurePolicy: 'Ignore' });
    const object = changeObject([plugins.adding('a'), silent, plugins.adding('b')], creating());
    expect(labelsOf(object)).toEqual({ a: 'yes', b: 'yes' });
    expect(() => checkObject([silent, plugins.refusing('a')], creating({ a: 'x' }))).toThrow(
      'no a',
    );
  });

  it('counts an unresponsive plugin as called, so it can be reinvoked (rules 4 and 9)', () => {
    const plugins = new Plugins();
    const down = plugins.silent('down', {
      failurePolicy: 'Ignore',
      reinvocationPolicy: 'IfNeeded',
    });
    changeObject([down, plugins.adding('b')], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'down is called',
      'b sees no labels',
      'down is called',
    ]);
  });

  it("leaves the object alone if a plugin doesn't respond in the second round (rule 9)", () => {
    const plugins = new Plugins();
    const slow = plugins.changing(
      'slow',
      (labels) => {
        if ('b' in labels) throw new NoAnswerError('too slow');
        return { ...labels, slow: 'yes' };
      },
      { failurePolicy: 'Ignore', reinvocationPolicy: 'IfNeeded' },
    );
    const object = changeObject([slow, plugins.adding('b')], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'slow sees no labels',
      'b sees slow',
      'slow sees slow and b',
    ]);
    expect(labelsOf(object)).toEqual({ slow: 'yes', b: 'yes' });
  });

  it("rejects the request if a required plugin doesn't respond in the second round (rule 9)", () => {
    const plugins = new Plugins();
    const slow = plugins.changing(
      'slow',
      (labels) => {
        if ('b' in labels) throw new NoAnswerError('too slow');
        return labels;
      },
      { reinvocationPolicy: 'IfNeeded' },
    );
    expect(
      refusal(() => changeObject([slow, plugins.adding('b')], creating()))?.[0],
      'The error code',
    ).toBe(500);
  });

  it("doesn't reinvoke an unresponsive plugin if the object is unchanged (rules 4 and 9)", () => {
    const plugins = new Plugins();
    const down = plugins.silent('down', {
      failurePolicy: 'Ignore',
      reinvocationPolicy: 'IfNeeded',
    });
    changeObject([plugins.adding('a'), down], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'down is called',
    ]);
  });

  it('propagates rejections and other errors, even with failurePolicy Ignore (rules 7, 9 and 10)', () => {
    const plugins = new Plugins();
    const lax = { failurePolicy: 'Ignore' } as const;
    const check = () => checkObject([plugins.refusing('a', lax)], creating({ a: 'x' }));
    expect(refusal(check)).toEqual([403, 'no a']);
    const broken = plugins.changing(
      'broken',
      () => {
        throw new TypeError('a bug in the plugin');
      },
      lax,
    );
    expect(() => changeObject([broken], creating())).toThrow('a bug in the plugin');
  });

  it("doesn't call a plugin with side effects in a dry run (rule 8)", () => {
    const plugins = new Plugins();
    const dry = creating({}, { dryRun: true });
    const message = 'admission webhook "a" does not support dry run';
    for (const sideEffects of ['Some', 'Unknown'] as const) {
      const chain = [plugins.adding('a', { sideEffects, failurePolicy: 'Ignore' })];
      expect(refusal(() => changeObject(chain, dry))).toEqual([400, message]);
      expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([]);
    }
    const chain = [plugins.refusing('a', { name: 'a', sideEffects: 'Some' })];
    expect(refusal(() => checkObject(chain, dry))).toEqual([400, message]);
  });

  it('still calls the plugins in order in a dry run (rules 7 and 8)', () => {
    const plugins = new Plugins();
    const chain = [plugins.refusing('a'), plugins.refusing('b', { sideEffects: 'Some' })];
    const dry = creating({ a: 'x' }, { dryRun: true });
    expect(refusal(() => checkObject(chain, dry))).toEqual([403, 'no a']);
  });

  it('calls plugins without side effects in a dry run, and all plugins otherwise (rule 8)', () => {
    const asked = (chain: (plugins: Plugins) => AdmissionPlugin, dryRun: boolean) => {
      const plugins = new Plugins();
      changeObject([chain(plugins)], creating({}, { dryRun }));
      return plugins.asked.length;
    };
    expect(
      asked((plugins) => plugins.adding('a'), true),
      'How many times the plugin was called',
    ).toBe(1);
    expect(
      asked((plugins) => plugins.adding('a', { sideEffects: 'None' }), true),
      'How many times the plugin was called',
    ).toBe(1);
    expect(
      asked((plugins) => plugins.adding('a', { sideEffects: 'NoneOnDryRun' }), true),
      'How many times the plugin was called',
    ).toBe(1);
    expect(
      asked((plugins) => plugins.adding('a', { sideEffects: 'Some' }), false),
      'How many times the plugin was called',
    ).toBe(1);
  });

  it('allows a dry run if the plugin with side effects lacks the method (rule 8)', () => {
    const plugins = new Plugins();
    const dry = creating({}, { dryRun: true });
    expect(changeObject([plugins.refusing('a', { sideEffects: 'Some' })], dry)).toEqual(dry.object);
    expect(checkObject([plugins.adding('a', { sideEffects: 'Some' })], dry)).toBeUndefined();
  });

  it("allows a dry run if the plugin with side effects doesn't handle the request (rule 8)", () => {
    const plugins = new Plugins();
    const other = { handles: () => false, sideEffects: 'Some' } as const;
    const dry = creating({ a: 'x' }, { dryRun: true });
    expect(changeObject([plugins.adding('b', other)], dry)).toEqual(dry.object);
    expect(checkObject([plugins.refusing('a', other)], dry)).toBeUndefined();
  });
}

/** Code and message of the refusal; undefined if there is none. */
function refusal(ask: () => unknown): [code: number, message: string] | undefined {
  try {
    ask();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return [error.code, error.message];
  }
  return undefined;
}
