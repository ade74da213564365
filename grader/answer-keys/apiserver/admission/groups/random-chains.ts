import type { AdmissionPlugin } from 'course/kit';
import * as fc from 'fast-check';
import { it } from 'vitest';
import { changeObject } from '#exercise/apiserver/admission';
import { oneOf } from '#lifelike';
import { attachCalls } from '#suite';
import { createRequest, expectCalls, expectLabels, FakePlugins, labelsOf } from '../objects.ts';

/** Compares random chains of mutating plugins with a model (rules 1 to 5). */
export function testRandomChains(): void {
  it('handles random chains of plugins', async () => {
    const property = fc.property(anyChain, (specs) => {
      const [plugins, model] = [new FakePlugins(), new FakePlugins()];
      attachCalls(() => [
        ['changeObject(plugins, an object with the label a: "1")', ...specs.map(formatSpec)].join(
          '\n  ',
        ),
      ]);
      const object = changeObject(buildChain(specs, plugins), createRequest({ a: '1' }));
      const labels = runModel(buildChain(specs, model));
      expectCalls(plugins, 'Rule 4').toEqual(model.calls);
      expectLabels(object, 'Rules 3 and 4').toEqual(labels);
    });
    await fc.assert(property, { numRuns: 40 });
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

function formatSpec({ does, label, isAgain, needs }: PluginSpec, i: number): string {
  const action = does === 'nothing' ? 'changes nothing' : `${does} the label \`${label}\``;
  const condition = needs ? `, and handles only objects with the label \`${needs}\`` : '';
  return `plugin ${i + 1}${isAgain ? ' (IfNeeded)' : ''} ${action}${condition}`;
}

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
        ...(isAgain && { reinvocationPolicy: 'IfNeeded' }),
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
