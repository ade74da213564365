import type { AdmissionPlugin } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { changeObject } from '#exercise/apiserver/admission';
import { oneOf } from '#lifelike';
import { createRequest, FakePlugins, labelsOf } from '../objects.ts';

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
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'limits sees no labels',
      'sidecar sees limits',
      'limits sees limits and sidecar',
    ]);
    expect(labelsOf(object)).toEqual({ limits: '2', sidecar: 'yes' });
  });

  it('treats plugins with the same name as different plugins (rule 4)', () => {
    const plugins = new FakePlugins();
    const name = 'team.example.com';
    const chain = [plugins.adding('a', { ...ifNeeded, name }), plugins.adding('b', { name })];
    changeObject(chain, createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'a sees a and b',
    ]);
  });

  it('calls a plugin only once by default (rule 4)', () => {
    const plugins = new FakePlugins();
    const never = plugins.adding('b', { reinvocationPolicy: 'Never' });
    changeObject([plugins.adding('a'), never, plugins.adding('c')], createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'c sees a and b',
    ]);
  });

  it("doesn't reinvoke a plugin for its own changes (rule 4)", () => {
    const plugins = new FakePlugins();
    const same = plugins.mutating('same', (labels) => labels);
    changeObject([plugins.adding('a', ifNeeded), same], createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'same sees a',
    ]);
  });

  it("doesn't count reordered labels as a change (rule 4)", () => {
    const plugins = new FakePlugins();
    const reorder = plugins.mutating('turn', (labels) =>
      Object.fromEntries(Object.entries(labels).reverse()),
    );
    changeObject([plugins.adding('a', ifNeeded), reorder], createRequest({ b: 'x' }));
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'a sees b',
      'turn sees b and a',
    ]);
  });

  it('reinvokes a plugin if another has undone its change (rule 4)', () => {
    const plugins = new FakePlugins();
    const undo = plugins.mutating('undo', () => ({}));
    const object = changeObject([plugins.adding('a', ifNeeded), undo], createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'undo sees a',
      'a sees no labels',
    ]);
    expect(labelsOf(object)).toEqual({ a: 'yes' });
  });

  it('reinvokes a plugin if only the spec has changed, even in a dry run (rule 4)', () => {
    for (const dryRun of [false, true]) {
      const plugins = new FakePlugins();
      const pause = plugins.mutating('pause', (labels) => labels, {
        change: ({ object }) => ({ ...object, spec: { paused: true } }),
      });
      changeObject([plugins.adding('a', ifNeeded), pause], createRequest({}, { dryRun }));
      expect(plugins.calls, `dryRun: ${dryRun}`).toEqual(['a sees no labels', 'a sees a']);
    }
  });

  it('reinvokes the last plugin only if the second round changes the object (rule 4)', () => {
    const plugins = new FakePlugins();
    const [first, last] = [plugins.adding('a', ifNeeded), plugins.adding('b', ifNeeded)];
    changeObject([first, last], createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'a sees a and b',
    ]);
  });

  it('calls two plugins that disagree exactly twice (rules 4 and 5)', () => {
    const plugins = new FakePlugins();
    const yes = plugins.mutating('yes', () => ({ sure: 'yes' }), ifNeeded);
    const no = plugins.mutating('no', () => ({ sure: 'no' }), ifNeeded);
    const object = changeObject([yes, no], createRequest());
    expect(plugins.calls.map((each) => each.split(' ')[0])).toEqual(['yes', 'no', 'yes', 'no']);
    expect(labelsOf(object)).toEqual({ sure: 'no' });
  });

  it('reinvokes a later plugin after a change in the second round (rule 4)', () => {
    const plugins = new FakePlugins();
    const reacts = plugins.mutating(
      'a',
      (labels) => ('b' in labels ? { ...labels, a: 'yes' } : labels),
      ifNeeded,
    );
    changeObject([reacts, plugins.adding('b', ifNeeded)], createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees no labels',
      'a sees b',
      'b sees b and a',
    ]);
  });

  it('reinvokes a plugin even if it changed nothing (rule 4)', () => {
    const plugins = new FakePlugins();
    changeObject(
      [plugins.mutating('same', (labels) => labels, ifNeeded), plugins.adding('b')],
      createRequest(),
    );
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'same sees no labels',
      'b sees no labels',
      'same sees b',
    ]);
  });

  it("doesn't reinvoke a plugin if later changes cancel out (rule 4)", () => {
    const plugins = new FakePlugins();
    const undo = plugins.mutating('undo', ({ b: _, ...others }) => others);
    changeObject([plugins.adding('a', ifNeeded), plugins.adding('b'), undo], createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'undo sees a and b',
    ]);
  });

  it("doesn't reinvoke a plugin if the second round has restored its object (rule 4)", () => {
    const plugins = new FakePlugins();
    const clean = plugins.mutating('clean', () => ({}), ifNeeded);
    changeObject(
      [clean, plugins.mutating('same', (labels) => labels, ifNeeded), plugins.adding('c')],
      createRequest(),
    );
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'clean sees no labels',
      'same sees no labels',
      'c sees no labels',
      'clean sees c',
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
    expect(plugins.calls.slice(4), 'The second round').toEqual([
      'a sees a and b and c and d',
      'c sees a and b and c and d',
    ]);
  });

  it('skips a plugin in the second round if it was skipped in the first (rule 4)', () => {
    const plugins = new FakePlugins();
    const late = plugins.adding('late', {
      ...ifNeeded,
      handles: ({ object = {} }) => 'b' in labelsOf(object),
    });
    const object = changeObject([late, plugins.adding('b')], createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual(['b sees no labels']);
    expect(labelsOf(object)).toEqual({ b: 'yes' });
  });

  it('skips a plugin that no longer handles the request in the second round (rules 2 and 4)', () => {
    const plugins = new FakePlugins();
    const early = plugins.adding('a', {
      ...ifNeeded,
      handles: ({ object = {} }) => !('b' in labelsOf(object)),
    });
    changeObject([early, plugins.adding('b')], createRequest());
    expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees a',
    ]);
  });

  it('handles random chains of plugins', () => {
    const property = fc.property(anyChain, (specs) => {
      const [plugins, model] = [new FakePlugins(), new FakePlugins()];
      const object = changeObject(buildChain(specs, plugins), createRequest({ a: '1' }));
      expect(labelsOf(object)).toEqual(runModel(buildChain(specs, model)));
      expect(plugins.calls, 'Each plugin call, with the labels it saw').toEqual(model.calls);
    });
    fc.assert(property, { numRuns: 40 });
  });
}

/**
 * Describes one plugin of a random chain: what it does to a label, and whether it asks to be
 * reinvoked (`isAgain`).
 */
interface PluginSpec {
  readonly does: 'adds' | 'removes' | 'nothing';
  readonly label: string;
  readonly isAgain: boolean;
  /** If set, the plugin handles only objects that have this label. */
  readonly needs: string | undefined;
}

const label = oneOf(['a', 'b', 'constructor', 'a2']);
const anyChain = fc.array(
  fc.record<PluginSpec>({
    does: oneOf(['adds', 'removes', 'nothing'] as const),
    label,
    isAgain: fc.boolean(),
    needs: fc.option(label, { nil: undefined, freq: 4 }),
  }),
  { maxLength: 6 },
);

function buildChain(specs: readonly PluginSpec[], plugins: FakePlugins): AdmissionPlugin[] {
  return specs.map(({ does, label, isAgain, needs }, i) =>
    plugins.mutating(
      `plugin ${i + 1}`,
      (labels) => {
        const others = Object.entries(labels).filter(([key]) => key !== label);
        if (does === 'nothing') return labels;
        return Object.fromEntries(does === 'adds' ? [...others, [label, 'yes']] : others);
      },
      {
        ...(isAgain && ifNeeded),
        handles: ({ object = {} }) => !needs || Object.hasOwn(labelsOf(object), needs),
      },
    ),
  );
}

/**
 * Models the expected behavior and returns the final labels. In the second round, a plugin is due
 * if the labels differ from those after its last call.
 */
function runModel(chain: readonly AdmissionPlugin[]): Readonly<Record<string, string>> {
  let request = createRequest({ a: '1' });
  const snapshots = new Map<string, string>();
  const snapshot = () => JSON.stringify(Object.entries(labelsOf(request.object)).sort());
  for (const round of [1, 2])
    for (const plugin of chain) {
      const before = snapshots.get(plugin.name);
      const isDue =
        round === 1 ||
        (plugin.reinvocationPolicy === 'IfNeeded' && before !== undefined && before !== snapshot());
      if (!isDue || !plugin.handles(request)) continue;
      request = { ...request, object: plugin.change!(request) };
      snapshots.set(plugin.name, snapshot());
    }
  return labelsOf(request.object);
}
