import type { AdmissionPlugin } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { changeObject } from '#exercise/apiserver/admission';
import { oneOf } from '#lifelike';
import { creating, labelsOf, Plugins } from '../objects.ts';

const again = { reinvocationPolicy: 'IfNeeded' } as const;

/** Checks which plugins see an object a second time. */
export function checkAgain(): void {
  it('reinvokes a plugin if another has changed the object (rule 4)', () => {
    const plugins = new Plugins();
    const limits = plugins.changing(
      'limits',
      (labels) => ({ ...labels, limits: String(Object.keys(labels).length) }),
      again,
    );
    const object = changeObject([limits, plugins.adding('sidecar')], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'limits sees no labels',
      'sidecar sees limits',
      'limits sees limits and sidecar',
    ]);
    expect(labelsOf(object)).toEqual({ limits: '2', sidecar: 'yes' });
  });

  it('treats plugins with the same name as different plugins (rule 4)', () => {
    const plugins = new Plugins();
    const name = 'team.example.com';
    const chain = [plugins.adding('a', { ...again, name }), plugins.adding('b', { name })];
    changeObject(chain, creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'a sees a and b',
    ]);
  });

  it('calls a plugin only once by default (rule 4)', () => {
    const plugins = new Plugins();
    const never = plugins.adding('b', { reinvocationPolicy: 'Never' });
    changeObject([plugins.adding('a'), never, plugins.adding('c')], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'c sees a and b',
    ]);
  });

  it("doesn't reinvoke a plugin for its own changes (rule 4)", () => {
    const plugins = new Plugins();
    const same = plugins.changing('same', (labels) => labels);
    changeObject([plugins.adding('a', again), same], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'same sees a',
    ]);
  });

  it("doesn't count reordered labels as a change (rule 4)", () => {
    const plugins = new Plugins();
    const turn = plugins.changing('turn', (labels) =>
      Object.fromEntries(Object.entries(labels).reverse()),
    );
    changeObject([plugins.adding('a', again), turn], creating({ b: 'x' }));
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'a sees b',
      'turn sees b and a',
    ]);
  });

  it('reinvokes a plugin if another has undone its change (rule 4)', () => {
    const plugins = new Plugins();
    const undo = plugins.changing('undo', () => ({}));
    const object = changeObject([plugins.adding('a', again), undo], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'undo sees a',
      'a sees no labels',
    ]);
    expect(labelsOf(object)).toEqual({ a: 'yes' });
  });

  it('reinvokes a plugin if only the spec has changed, even in a dry run (rule 4)', () => {
    for (const dryRun of [false, true]) {
      const plugins = new Plugins();
      const pause = plugins.changing('pause', (labels) => labels, {
        change: ({ object }) => ({ ...object, spec: { paused: true } }),
      });
      changeObject([plugins.adding('a', again), pause], creating({}, { dryRun }));
      expect(plugins.asked, `dryRun: ${dryRun}`).toEqual(['a sees no labels', 'a sees a']);
    }
  });

  it('reinvokes the last plugin only if the second round changes the object (rule 4)', () => {
    const plugins = new Plugins();
    const [first, last] = [plugins.adding('a', again), plugins.adding('b', again)];
    changeObject([first, last], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'a sees a and b',
    ]);
  });

  it('calls two plugins that disagree exactly twice (rules 4 and 5)', () => {
    const plugins = new Plugins();
    const yes = plugins.changing('yes', () => ({ sure: 'yes' }), again);
    const no = plugins.changing('no', () => ({ sure: 'no' }), again);
    const object = changeObject([yes, no], creating());
    expect(plugins.asked.map((each) => each.split(' ')[0])).toEqual(['yes', 'no', 'yes', 'no']);
    expect(labelsOf(object)).toEqual({ sure: 'no' });
  });

  it('reinvokes a later plugin after a change in the second round (rule 4)', () => {
    const plugins = new Plugins();
    const reacts = plugins.changing(
      'a',
      (labels) => ('b' in labels ? { ...labels, a: 'yes' } : labels),
      again,
    );
    changeObject([reacts, plugins.adding('b', again)], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees no labels',
      'a sees b',
      'b sees b and a',
    ]);
  });

  it('reinvokes a plugin even if it changed nothing (rule 4)', () => {
    const plugins = new Plugins();
    changeObject(
      [plugins.changing('same', (labels) => labels, again), plugins.adding('b')],
      creating(),
    );
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'same sees no labels',
      'b sees no labels',
      'same sees b',
    ]);
  });

  it("doesn't reinvoke a plugin if later changes cancel out (rule 4)", () => {
    const plugins = new Plugins();
    const undo = plugins.changing('undo', ({ b: _, ...others }) => others);
    changeObject([plugins.adding('a', again), plugins.adding('b'), undo], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees a',
      'undo sees a and b',
    ]);
  });

  it("doesn't reinvoke a plugin if the second round has restored its object (rule 4)", () => {
    const plugins = new Plugins();
    const clean = plugins.changing('clean', () => ({}), again);
    changeObject(
      [clean, plugins.changing('same', (labels) => labels, again), plugins.adding('c')],
      creating(),
    );
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'clean sees no labels',
      'same sees no labels',
      'c sees no labels',
      'clean sees c',
    ]);
  });

  it('keeps the same order in the second round, skipping the other plugins (rule 4)', () => {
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

  it('skips a plugin in the second round if it was skipped in the first (rule 4)', () => {
    const plugins = new Plugins();
    const late = plugins.adding('late', {
      ...again,
      handles: ({ object = {} }) => 'b' in labelsOf(object),
    });
    const object = changeObject([late, plugins.adding('b')], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual(['b sees no labels']);
    expect(labelsOf(object)).toEqual({ b: 'yes' });
  });

  it('skips a plugin that no longer handles the request in the second round (rules 2 and 4)', () => {
    const plugins = new Plugins();
    const early = plugins.adding('a', {
      ...again,
      handles: ({ object = {} }) => !('b' in labelsOf(object)),
    });
    changeObject([early, plugins.adding('b')], creating());
    expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual([
      'a sees no labels',
      'b sees a',
    ]);
  });

  it('handles random chains of plugins', () => {
    const property = fc.property(anyChain, (links) => {
      const [plugins, model] = [new Plugins(), new Plugins()];
      const object = changeObject(buildChain(links, plugins), creating({ a: '1' }));
      expect(labelsOf(object)).toEqual(follow(buildChain(links, model)));
      expect(plugins.asked, 'Each plugin call, with the labels it saw').toEqual(model.asked);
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
