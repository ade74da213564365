import type { AdmissionPlugin } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { changeObject } from '#exercise/apiserver/admission';
import { oneOf } from '#lifelike';
import { creating, labelsOf, Plugins } from '../objects.ts';

const again = { reinvocationPolicy: 'IfNeeded' } as const;

/** Checks which plugins see an object a second time. */
export function checkAgain(): void {
  it('a plugin sees the object again if another one has changed it (rule 4)', () => {
    const plugins = new Plugins();
    const limits = plugins.changing(
      'limits',
      (labels) => ({ ...labels, limits: String(Object.keys(labels).length) }),
      again,
    );
    const object = changeObject([limits, plugins.adding('sidecar')], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'limits sees no labels',
      'sidecar sees limits',
      'limits sees limits and sidecar',
    ]);
    expect(labelsOf(object)).toEqual({ limits: '2', sidecar: 'yes' });
  });

  it('plugins with the same name are different plugins (rule 4)', () => {
    const plugins = new Plugins();
    const name = 'team.example.com';
    const chain = [plugins.adding('a', { ...again, name }), plugins.adding('b', { name })];
    changeObject(chain, creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'a sees a and b',
    ]);
  });

  it('by default, a plugin sees the object once (rule 4)', () => {
    const plugins = new Plugins();
    const never = plugins.adding('b', { reinvocationPolicy: 'Never' });
    changeObject([plugins.adding('a'), never, plugins.adding('c')], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'c sees a and b',
    ]);
  });

  it('a plugin does not see its own changes again (rule 4)', () => {
    const plugins = new Plugins();
    const same = plugins.changing('same', (labels) => labels);
    changeObject([plugins.adding('a', again), same], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'a sees no labels',
      'same sees a',
    ]);
  });

  it('an object with its labels in another order is the same object (rule 4)', () => {
    const plugins = new Plugins();
    const turn = plugins.changing('turn', (labels) =>
      Object.fromEntries(Object.entries(labels).reverse()),
    );
    changeObject([plugins.adding('a', again), turn], creating({ b: 'x' }));
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'a sees b',
      'turn sees b and a',
    ]);
  });

  it('a plugin sees the object again if another one has undone its change (rule 4)', () => {
    const plugins = new Plugins();
    const undo = plugins.changing('undo', () => ({}));
    const object = changeObject([plugins.adding('a', again), undo], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'a sees no labels',
      'undo sees a',
      'a sees no labels',
    ]);
    expect(labelsOf(object)).toEqual({ a: 'yes' });
  });

  it('a plugin sees the object again if only its spec has changed, also in a dry run (rule 4)', () => {
    for (const dryRun of [false, true]) {
      const plugins = new Plugins();
      const pause = plugins.changing('pause', (labels) => labels, {
        change: ({ object }) => ({ ...object, spec: { paused: true } }),
      });
      changeObject([plugins.adding('a', again), pause], creating({}, { dryRun }));
      expect(plugins.asked, `dryRun: ${dryRun}`).toEqual(['a sees no labels', 'a sees a']);
    }
  });

  it('the last plugin sees the object again only if the second round changes it (rule 4)', () => {
    const plugins = new Plugins();
    const [first, last] = [plugins.adding('a', again), plugins.adding('b', again)];
    changeObject([first, last], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'a sees a and b',
    ]);
  });

  it('two plugins that disagree are asked twice, and no more (rules 4 and 5)', () => {
    const plugins = new Plugins();
    const yes = plugins.changing('yes', () => ({ sure: 'yes' }), again);
    const no = plugins.changing('no', () => ({ sure: 'no' }), again);
    const object = changeObject([yes, no], creating());
    expect(plugins.asked.map((each) => each.split(' ')[0])).toEqual(['yes', 'no', 'yes', 'no']);
    expect(labelsOf(object)).toEqual({ sure: 'no' });
  });

  it('a change in the second round makes a later plugin see the object again (rule 4)', () => {
    const plugins = new Plugins();
    const reacts = plugins.changing(
      'a',
      (labels) => ('b' in labels ? { ...labels, a: 'yes' } : labels),
      again,
    );
    changeObject([reacts, plugins.adding('b', again)], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'a sees no labels',
      'b sees no labels',
      'a sees b',
      'b sees b and a',
    ]);
  });

  it('a plugin that has changed nothing is asked again, too (rule 4)', () => {
    const plugins = new Plugins();
    changeObject(
      [plugins.changing('same', (labels) => labels, again), plugins.adding('b')],
      creating(),
    );
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'same sees no labels',
      'b sees no labels',
      'same sees b',
    ]);
  });

  it('a plugin is not asked again if later changes have undone each other (rule 4)', () => {
    const plugins = new Plugins();
    const undo = plugins.changing('undo', ({ b: _, ...others }) => others);
    changeObject([plugins.adding('a', again), plugins.adding('b'), undo], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'undo sees a and b',
    ]);
  });

  it('a plugin is not asked again if the second round has brought its object back (rule 4)', () => {
    const plugins = new Plugins();
    const clean = plugins.changing('clean', () => ({}), again);
    changeObject(
      [clean, plugins.changing('same', (labels) => labels, again), plugins.adding('c')],
      creating(),
    );
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'clean sees no labels',
      'same sees no labels',
      'c sees no labels',
      'clean sees c',
    ]);
  });

  it('the second round has the order of the first, and passes over the other plugins (rule 4)', () => {
    const plugins = new Plugins();
    changeObject(
      [
        plugins.adding('a', again),
        plugins.adding('b'),
        plugins.adding('c', again),
        plugins.adding('d'),
      ],
      creating(),
    );
    expect(plugins.asked.slice(4), 'The second round').toEqual([
      'a sees a and b and c and d',
      'c sees a and b and c and d',
    ]);
  });

  it('a plugin that had no say in the first round has none in the second (rule 4)', () => {
    const plugins = new Plugins();
    const late = plugins.adding('late', {
      ...again,
      handles: ({ object = {} }) => 'b' in labelsOf(object),
    });
    const object = changeObject([late, plugins.adding('b')], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'b sees no labels',
    ]);
    expect(labelsOf(object)).toEqual({ b: 'yes' });
  });

  it('in the second round, a plugin can have no say any more (rules 2 and 4)', () => {
    const plugins = new Plugins();
    const early = plugins.adding('a', {
      ...again,
      handles: ({ object = {} }) => !('b' in labelsOf(object)),
    });
    changeObject([early, plugins.adding('b')], creating());
    expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual([
      'a sees no labels',
      'b sees a',
    ]);
  });

  it('random chains', () => {
    const property = fc.property(anyChain, (links) => {
      const [plugins, model] = [new Plugins(), new Plugins()];
      const object = changeObject(buildChain(links, plugins), creating({ a: '1' }));
      expect(labelsOf(object)).toEqual(follow(buildChain(links, model)));
      expect(plugins.asked, 'Each call of a plugin, with the labels that it saw').toEqual(
        model.asked,
      );
    });
    fc.assert(property, { numRuns: 40 });
  });
}

/** What a plugin of a random chain does with a label, and when. */
interface Link {
  readonly does: 'adds' | 'removes' | 'nothing';
  readonly label: string;
  readonly isAgain: boolean;
  /** It has a say only if this label is there. */
  readonly needs: string | undefined;
}

const label = oneOf(['a', 'b', 'constructor', 'a2']);
const anyChain = fc.array(
  fc.record<Link>({
    does: oneOf(['adds', 'removes', 'nothing'] as const),
    label,
    isAgain: fc.boolean(),
    needs: fc.option(label, { nil: undefined, freq: 4 }),
  }),
  { maxLength: 6 },
);

function buildChain(links: readonly Link[], plugins: Plugins): AdmissionPlugin[] {
  return links.map(({ does, label, isAgain, needs }, i) =>
    plugins.changing(
      `plugin ${i + 1}`,
      (labels) => {
        const others = Object.entries(labels).filter(([key]) => key !== label);
        if (does === 'nothing') return labels;
        return Object.fromEntries(does === 'adds' ? [...others, [label, 'yes']] : others);
      },
      {
        ...(isAgain && again),
        handles: ({ object = {} }) => !needs || Object.hasOwn(labelsOf(object), needs),
      },
    ),
  );
}

/** The same with a list of all texts that the object had: the plugins of the second round compare with their own. */
function follow(chain: readonly AdmissionPlugin[]): Readonly<Record<string, string>> {
  let request = creating({ a: '1' });
  const texts = new Map<string, string>();
  const write = () => JSON.stringify(Object.entries(labelsOf(request.object)).sort());
  for (const round of [1, 2])
    for (const plugin of chain) {
      const before = texts.get(plugin.name);
      const isDue =
        round === 1 ||
        (plugin.reinvocationPolicy === 'IfNeeded' && before !== undefined && before !== write());
      if (!isDue || !plugin.handles(request)) continue;
      request = { ...request, object: plugin.change!(request) };
      texts.set(plugin.name, write());
    }
  return labelsOf(request.object);
}
