import { expect, it } from 'vitest';
import { changeObject } from '#exercise/apiserver/admission';
import {
  createRequest,
  expectCalls,
  expectLabels,
  expectSuccess,
  FakePlugins,
  labelsOf,
} from '../objects.ts';

const ifNeeded = { reinvocationPolicy: 'IfNeeded' } as const;

/**
 * Tests the second round of `changeObject`, which runs the mutating admission plugins. A plugin
 * with the policy `IfNeeded` is called once more if the object has changed since its first call.
 * `adding('a')` is a plugin named `a` that adds the label `a`. Rule numbers refer to the exercise's
 * brief.md.
 */
export function testReinvocation(): void {
  it('reinvokes a plugin if another has changed the object (rule 4)', () => {
    const plugins = new FakePlugins();
    const limits = plugins.mutating(
      'limits',
      (labels) => ({ ...labels, limits: String(Object.keys(labels).length) }),
      ifNeeded,
    );
    const object = changeObject([limits, plugins.adding('sidecar')], createRequest());
    expectCalls(
      plugins,
      '`limits` has the policy IfNeeded, and `sidecar` adds a label after it',
    ).toEqual([
      '`limits` sees no labels',
      '`sidecar` sees label `limits`',
      '`limits` sees labels `limits`, `sidecar`',
    ]);
    expectLabels(
      object,
      'Rules 3 and 4: `limits` sets its label to 0 in the first round, and to 2 in the second',
    ).toEqual({ limits: '2', sidecar: 'yes' });
  });

  it('treats plugins with the same name as different plugins (rule 4)', () => {
    const plugins = new FakePlugins();
    const name = 'team.example.com';
    const chain = [plugins.adding('a', { ...ifNeeded, name }), plugins.adding('b', { name })];
    changeObject(chain, createRequest());
    expectCalls(
      plugins,
      'Rules 4 and 1: Two different plugins, called `a` and `b` here, have the same name. `a` has the policy IfNeeded, and `b` changes the object after it, so `a` is called again',
    ).toEqual(['`a` sees no labels', '`b` sees label `a`', '`a` sees labels `a`, `b`']);
  });

  it('calls a plugin only once by default (rule 4)', () => {
    const plugins = new FakePlugins();
    const never = plugins.adding('b', { reinvocationPolicy: 'Never' });
    changeObject([plugins.adding('a'), never, plugins.adding('c')], createRequest());
    expectCalls(plugins, 'Each plugin adds a label, but none has the policy IfNeeded').toEqual([
      '`a` sees no labels',
      '`b` sees label `a`',
      '`c` sees labels `a`, `b`',
    ]);
  });

  it("doesn't reinvoke a plugin for its own changes (rule 4)", () => {
    const plugins = new FakePlugins();
    const same = plugins.mutating('same', (labels) => labels);
    changeObject([plugins.adding('a', ifNeeded), same], createRequest());
    expectCalls(
      plugins,
      '`a` (IfNeeded) adds a label. The next plugin, `same`, returns an equal copy, so the object is still as `a` returned it',
    ).toEqual(['`a` sees no labels', '`same` sees label `a`']);
  });

  it("doesn't count reordered labels as a change (rule 4)", () => {
    const plugins = new FakePlugins();
    const reorder = plugins.mutating('turn', (labels) =>
      Object.fromEntries(Object.entries(labels).reverse()),
    );
    changeObject([plugins.adding('a', ifNeeded), reorder], createRequest({ b: 'x' }));
    expectCalls(
      plugins,
      'After `a` (IfNeeded), `turn` only reorders the labels, which deepEqual ignores',
    ).toEqual(['`a` sees label `b`', '`turn` sees labels `b`, `a`']);
  });

  it('reinvokes a plugin if another has undone its change (rule 4)', () => {
    const plugins = new FakePlugins();
    const undo = plugins.mutating('undo', () => ({}));
    const object = changeObject([plugins.adding('a', ifNeeded), undo], createRequest());
    expectCalls(
      plugins,
      "`a` (IfNeeded) adds a label and `undo` removes it, so the object isn't as `a` returned it",
    ).toEqual(['`a` sees no labels', '`undo` sees label `a`', '`a` sees no labels']);
    expectLabels(object, 'Rule 3').toEqual({ a: 'yes' });
  });

  it('reinvokes a plugin if only the spec has changed, even in a dry run (rule 4)', () => {
    for (const dryRun of [false, true]) {
      const plugins = new FakePlugins();
      const pause = plugins.mutating('pause', (labels) => labels, {
        change: ({ object }) => ({ ...object, spec: { paused: true } }),
      });
      expectSuccess(
        () => changeObject([plugins.adding('a', ifNeeded), pause], createRequest({}, { dryRun })),
        `Rule 8: dryRun is ${dryRun}, and neither plugin has a sideEffects field`,
      );
      expectCalls(
        plugins,
        `After \`a\` (IfNeeded), \`pause\` changes only the spec. Its own call isn't listed. dryRun is ${dryRun}`,
      ).toEqual(['`a` sees no labels', '`a` sees label `a`']);
    }
  });

  it('reinvokes the last plugin only if the second round changes the object (rule 4)', () => {
    const plugins = new FakePlugins();
    const [first, last] = [plugins.adding('a', ifNeeded), plugins.adding('b', ifNeeded)];
    changeObject([first, last], createRequest());
    expectCalls(
      plugins,
      "`a` and `b` (both IfNeeded) each add a label. `a`'s second call changes nothing, so the object is still as `b` returned it",
    ).toEqual(['`a` sees no labels', '`b` sees label `a`', '`a` sees labels `a`, `b`']);
  });

  it('calls two plugins that disagree exactly twice (rules 4 and 5)', () => {
    const plugins = new FakePlugins();
    const yes = plugins.mutating('yes', () => ({ sure: 'yes' }), ifNeeded);
    const no = plugins.mutating('no', () => ({ sure: 'no' }), ifNeeded);
    const object = changeObject([yes, no], createRequest());
    expect(
      plugins.calls.map((each) => each.split('`')[1]),
      `${plugins.calls.length > 4 ? 'Rule 5' : 'Rule 4'}: The plugins \`yes\` and \`no\` (both IfNeeded) overwrite each other's label, so each finds the object changed on its next turn. Compared: the plugins that you called, in order`,
    ).toEqual(['yes', 'no', 'yes', 'no']);
    expectLabels(object, 'Rule 3').toEqual({ sure: 'no' });
  });

  it('reinvokes a later plugin after a change in the second round (rule 4)', () => {
    const plugins = new FakePlugins();
    const reacts = plugins.mutating(
      'a',
      (labels) => ('b' in labels ? { ...labels, a: 'yes' } : labels),
      ifNeeded,
    );
    changeObject([reacts, plugins.adding('b', ifNeeded)], createRequest());
    expectCalls(
      plugins,
      '`a` and `b` are both IfNeeded. `a` adds its label only in the second round, so the object is then no longer as `b` returned it',
    ).toEqual([
      '`a` sees no labels',
      '`b` sees no labels',
      '`a` sees label `b`',
      '`b` sees labels `b`, `a`',
    ]);
  });

  it('reinvokes a plugin even if it changed nothing (rule 4)', () => {
    const plugins = new FakePlugins();
    changeObject(
      [plugins.mutating('same', (labels) => labels, ifNeeded), plugins.adding('b')],
      createRequest(),
    );
    expectCalls(
      plugins,
      'The plugin `same` (IfNeeded) changes nothing, and then `b` adds a label',
    ).toEqual(['`same` sees no labels', '`b` sees no labels', '`same` sees label `b`']);
  });

  it("doesn't reinvoke a plugin if later changes cancel out (rule 4)", () => {
    const plugins = new FakePlugins();
    const undo = plugins.mutating('undo', ({ b: _, ...others }) => others);
    changeObject([plugins.adding('a', ifNeeded), plugins.adding('b'), undo], createRequest());
    expectCalls(
      plugins,
      'After `a` (IfNeeded), `b` adds a label and `undo` removes it, so the object is as `a` returned it',
    ).toEqual(['`a` sees no labels', '`b` sees label `a`', '`undo` sees labels `a`, `b`']);
  });

  it("doesn't reinvoke a plugin if the second round has restored its object (rule 4)", () => {
    const plugins = new FakePlugins();
    const clean = plugins.mutating('clean', () => ({}), ifNeeded);
    changeObject(
      [clean, plugins.mutating('same', (labels) => labels, ifNeeded), plugins.adding('c')],
      createRequest(),
    );
    expectCalls(
      plugins,
      "`clean` and `same` are both IfNeeded. `clean`'s second call removes `c`'s label, so the object is again as `same` returned it",
    ).toEqual([
      '`clean` sees no labels',
      '`same` sees no labels',
      '`c` sees no labels',
      '`clean` sees label `c`',
    ]);
  });

  it('keeps the same order in the second round, skipping the other plugins (rule 4)', () => {
    const plugins = new FakePlugins();
    changeObject(
      [
        plugins.adding('a', ifNeeded),
        plugins.adding('b'),
        plugins.adding('c', ifNeeded),
        plugins.adding('d'),
      ],
      createRequest(),
    );
    expect(
      plugins.calls.slice(4),
      '`a`, `b`, `c` and `d` each add a label. Only `a` and `c` are IfNeeded. Compared: the calls after the first four, and the labels each one saw',
    ).toEqual(['`a` sees labels `a`, `b`, `c`, `d`', '`c` sees labels `a`, `b`, `c`, `d`']);
  });

  it('skips a plugin in the second round if it was skipped in the first (rule 4)', () => {
    const plugins = new FakePlugins();
    const late = plugins.adding('late', {
      ...ifNeeded,
      handles: ({ object = {} }) => 'b' in labelsOf(object),
    });
    const object = changeObject([late, plugins.adding('b')], createRequest());
    expectCalls(
      plugins,
      'The plugin `late` (IfNeeded) handles only objects with the label `b`, so the first round skips it. The next plugin, `b`, then adds that label',
    ).toEqual(['`b` sees no labels']);
    expectLabels(object, 'Rule 3').toEqual({ b: 'yes' });
  });

  it('skips a plugin that no longer handles the request in the second round (rules 2 and 4)', () => {
    const plugins = new FakePlugins();
    const early = plugins.adding('a', {
      ...ifNeeded,
      handles: ({ object = {} }) => !('b' in labelsOf(object)),
    });
    changeObject([early, plugins.adding('b')], createRequest());
    expectCalls(
      plugins,
      'Rule 4: `a` (IfNeeded) handles only objects without the label `b`, so its handles returns false in the second round',
    ).toEqual(['`a` sees no labels', '`b` sees label `a`']);
  });
}
