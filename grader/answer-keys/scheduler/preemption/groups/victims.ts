import { deepEqual, type Pod, type PodDisruptionBudget } from 'course/kit';
import fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { type Candidate, type Fits, selectVictims } from '#exercise/scheduler/preemption';
import { oneOf } from '#lifelike';
import { attachCalls, batch, copyBack, runBeside } from '#suite';
import { listKindsOf } from '../kinds-of-pods.ts';
import {
  budget,
  candidate,
  labeled,
  leaving,
  moveTo,
  nodeInfo,
  pod,
  room,
  shorten,
  started,
} from '../objects.ts';
import { expectEach } from './expect-each.ts';

/** Checks who must leave a node. */
export function checkVictims(): void {
  const shop = pod('shop', 100);
  /** For 0 to 12 free CPUs. They stand beside the graded code, because each call of a function of ours takes time. */
  let quickRooms: Fits[];
  beforeAll(() => {
    quickRooms = runBeside(selectVictims, makeRooms);
  });

  it('picks only the Pods that have to go as victims (rules 7 to 10)', () => {
    const on = nodeInfo('n1', pod('batch', 10), pod('db', 500), pod('web', 50));
    expect(shorten(selectVictims(shop, on, [], room(2)))).toEqual(victims('batch'));
    expect(shorten(selectVictims(shop, on, [], room(1)))).toEqual(victims('web', 'batch'));
  });

  it('never picks a Pod with the same or a higher priority (rule 7)', () => {
    const on = nodeInfo('n1', pod('db', 500), pod('other', 100));
    expect(shorten(selectVictims(shop, on, [], room(1)))).toBeUndefined();
  });

  it('defaults a missing priority to 0 (rule 7)', () => {
    const plain = nodeInfo('n1', pod('web'));
    const below = nodeInfo('n1', pod('web', -1));
    expect(shorten(selectVictims(pod('shop', 1), plain, [], room(0)))).toEqual(victims('web'));
    expect(shorten(selectVictims(pod('shop'), plain, [], room(0)))).toBeUndefined();
    expect(shorten(selectVictims(pod('shop'), below, [], room(0)))).toEqual(victims('web'));
  });

  it('returns undefined if there are no lower-priority Pods, even if the new Pod fits (rule 7)', () => {
    for (const on of [nodeInfo('n1', pod('db', 500)), nodeInfo('n1')])
      expect(shorten(selectVictims(shop, on, [], room(5)))).toBeUndefined();
  });

  it('returns no victims if every Pod can stay (rule 10)', () => {
    const on = nodeInfo('n1', labeled('web', 50), labeled('db', 10));
    expect(shorten(selectVictims(shop, on, [budget('db', 0)], room(2)))).toEqual(victims());
  });

  it('compares priorities as numbers, including 0 and negative ones (rules 9 and 10)', () => {
    const on = nodeInfo('n1', pod('a', -5), pod('b', 9), pod('c', -10), pod('d', 0), pod('e', 10));
    expect(shorten(selectVictims(shop, on, [], room(1)))).toEqual(victims('b', 'd', 'a', 'c'));
  });

  it("returns undefined if removing every lower-priority Pod isn't enough (rule 8)", () => {
    const on = nodeInfo('n1', pod('db', 500), pod('web', 50));
    expect(shorten(selectVictims(shop, on, [], room(0)))).toBeUndefined();
  });

  it('reprieves the most important Pod first (rule 9)', () => {
    const on = nodeInfo('n1', pod('batch', 10), pod('web', 50), pod('job', 20));
    expect(shorten(selectVictims(shop, on, [], room(1)))).toEqual(victims('job', 'batch'));
  });

  it('reprieves a smaller Pod after a larger one has become a victim (rule 9)', () => {
    const on = nodeInfo('n1', pod('large', 50), pod('small', 10), pod('medium', 20));
    const fits = room(3, { large: 4, medium: 2 });
    expect(shorten(selectVictims(shop, on, [], fits))).toEqual(victims('large'));
  });

  it('reprieves the longer-running Pod first if priorities are equal (rule 9)', () => {
    const on = nodeInfo('n1', started('new', 10, 30), started('old', 10, 5), pod('newest', 10));
    expect(shorten(selectVictims(shop, on, [], room(2)))).toEqual(victims('newest'));
    expect(shorten(selectVictims(shop, on, [], room(1)))).toEqual(victims('new', 'newest'));
  });

  it('reprieves protected Pods before more important ones (rule 9)', () => {
    const on = nodeInfo('n1', labeled('web', 50), labeled('db', 10));
    const answer = selectVictims(shop, on, [budget('db', 0)], room(1));
    expect(shorten(answer)).toEqual(victims('web'));
  });

  it("reprieves a protected Pod only once, so that it isn't counted twice (rule 9)", () => {
    const on = nodeInfo('n1', labeled('db', 90), labeled('web', 50), labeled('job', 20));
    const answer = selectVictims(shop, on, [budget('db', 0)], room(2));
    expect(shorten(answer), 'There is room for two, and db is protected').toEqual(victims('job'));
  });

  it('uses up the budget on the most important Pods (rule 9)', () => {
    const on = nodeInfo('n1', labeled('web1', 10), labeled('web2', 50), labeled('db', 20));
    const answer = selectVictims(shop, on, [budget('web', 1)], room(1));
    expect(
      shorten(answer),
      'Only web1 is protected, because web2 uses up the allowed disruption',
    ).toEqual(victims('web2', 'db'));
  });

  it('sorts the victims and counts the protected ones (rule 10)', () => {
    const on = nodeInfo('n1', labeled('db', 10), labeled('web', 50), labeled('job', 20));
    const answer = selectVictims(shop, on, [budget('db', 0), budget('job', 0)], room(0));
    expect(shorten(answer)).toEqual({ ...victims('web', 'job', 'db'), violations: 2 });
  });

  it('reprieves the most important of the protected Pods first (rule 9)', () => {
    const on = nodeInfo('n1', labeled('web1', 10), labeled('web2', 50));
    const answer = selectVictims(shop, on, [budget('web', 0)], room(1));
    expect(shorten(answer)).toEqual({ ...victims('web1'), violations: 1 });
  });

  it("doesn't count a Pod against a budget if it can't be a victim (rule 9)", () => {
    const on = nodeInfo('n1', labeled('web1', 500), labeled('web2', 50));
    const answer = selectVictims(shop, on, [budget('web', 1)], room(1));
    expect(shorten(answer), "web1 can't be a victim, so web2 isn't protected").toEqual(
      victims('web2'),
    );
  });

  it('counts a violation even if the Pod that used up the budget is reprieved (rule 10)', () => {
    const on = nodeInfo('n1', labeled('web1', 50), labeled('web2', 10));
    const answer = selectVictims(shop, on, [budget('web', 1)], room(1, { web2: 2 }));
    expect(shorten(answer), 'web2 is protected, but too large').toEqual({
      ...victims('web2'),
      violations: 1,
    });
  });

  it('lists the longer-running victim first if priorities are equal (rule 10)', () => {
    const old = started('old', 10, 5);
    const web = { ...started('web', 10, 30), metadata: labeled('web').metadata! };
    const answer = selectVictims(shop, nodeInfo('n1', web, old), [budget('web', 0)], room(0));
    expect(shorten(answer)).toEqual({ ...victims('old', 'web'), violations: 1 });
  });

  it('can pick a Pod that is already being deleted (rule 7)', () => {
    const on = nodeInfo('n1', leaving(pod('old', 10)));
    expect(shorten(selectVictims(shop, on, [], room(0)))).toEqual(victims('old'));
  });

  it('decides whether a Pod can be a victim by its priority alone (rules 7 and 8)', () => {
    const fits = room(0);
    const ask = (why: string, who: Pod, pods: Pod[], expected: Candidate | undefined) => ({
      why: `${why}. The new Pod needs the whole node`,
      args: [who, nodeInfo('n1', ...pods), [], fits] as Parameters<typeof selectVictims>,
      expected,
    });
    const critical = pod('dns', 2_000_000_000);
    expectEach(selectVictims, [
      ...listKindsOf(pod('old', 10)).map(([words, old]) =>
        ask(`old is a Pod ${words}`, shop, [old], candidate('n1', [old])),
      ),
      ...listKindsOf(pod('db', 500)).map(([words, db]) =>
        ask(`db is a Pod ${words}`, shop, [db, pod('old', 10)], undefined),
      ),
      ask(
        'Both priorities are very high',
        pod('proxy', 2_000_001_000),
        [critical],
        candidate('n1', [critical]),
      ),
    ]);
  });

  it('distinguishes Pods with the same name in different namespaces (rules 7 to 10)', () => {
    const web = (namespace: string, priority: number) =>
      moveTo(namespace, labeled('web', priority));
    const on = nodeInfo('n1', web('prod', 500), web('test', 20), web('dev', 10));
    const answer = selectVictims(shop, on, [moveTo('dev', budget('web', 0))], room(1));
    const gone = answer?.victims.map(({ metadata }) => metadata?.namespace);
    expect(gone, 'The namespaces of the victims. There is room for one Pod').toEqual([
      'test',
      'dev',
    ]);
    expect(answer?.violations, 'Only web in dev is protected').toBe(1);
  });

  it('picks many victims for a large Pod (rule 9)', () => {
    const pods = Array.from({ length: 30 }, (_, i) => pod(`web${i}`, i));
    attachCalls(() => [
      'selectVictims(shop, nodeInfo, [], fits)\n  The node has 30 lower-priority Pods. shop fits alongside 5 of them.',
    ]);
    const answer = selectVictims(shop, nodeInfo('n1', ...pods), [], quickRooms[5]!);
    expect(answer?.victims.length, 'The number of victims').toBe(25);
  });

  it("doesn't modify the node or the budgets", () => {
    const before = [
      shop,
      nodeInfo('n1', pod('batch', 10), pod('web', 50), pod('job', 20)),
      [budget('web', 0)],
    ];
    const { args } = copyBack(selectVictims, ...before, room(1));
    expect(args.slice(0, 3), 'Your code modified its arguments').toEqual(before);
  });

  it('handles random nodes', () => {
    const rooms = makeRooms();
    const property = fc.property(casesOf(anyNode, 60), (nodes) => {
      const cases = nodes.map(({ pods, freeCpus, disruptionsAllowed }) => {
        const on = nodeInfo('n1', ...pods.map(makeWebPod));
        const budgets = disruptionsAllowed === undefined ? [] : [budget('web', disruptionsAllowed)];
        return { on, budgets, freeCpus };
      });
      const answers = batch(
        selectVictims,
        cases.map(({ on, budgets, freeCpus }) => [shop, on, budgets, quickRooms[freeCpus]]),
      );
      for (const [i, { on, budgets, freeCpus }] of cases.entries()) {
        const answer = answers[i]!;
        const fits: Fits = (pods) => rooms[freeCpus]!(pods);
        const expected = shorten(choose(on.pods, budgets, fits));
        const got = 'value' in answer ? shorten(answer.value as Candidate | undefined) : answer;
        if (deepEqual(got, expected)) continue;
        // Asked alone, so that a learner reads one case with its calls of `fits`.
        const why = `With shop on it, the node has ${freeCpus} CPUs left for other Pods`;
        expect(shorten(selectVictims(shop, on, budgets, fits)), why).toEqual(expected);
        expect(got, why).toEqual(expected);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });

  /** The same by a list of those that may still stay, which is tried from its front. */
  function choose(
    pods: readonly Pod[],
    [only]: PodDisruptionBudget[],
    fits: (pods: readonly Pod[]) => boolean,
  ): Candidate | undefined {
    const rank = (each: Pod) => -(each.spec?.priority ?? 0) * 100 + minuteOf(each);
    const lower = pods.filter((each) => (each.spec?.priority ?? 0) < 100);
    const inOrder = lower.sort((a, b) => rank(a) - rank(b));
    const upper = pods.filter((each) => !lower.includes(each));
    if (lower.length === 0 || !fits(upper)) return undefined;
    const may = only?.status?.disruptionsAllowed ?? lower.length;
    const queue = [...inOrder.slice(may), ...inOrder.slice(0, may)];
    const staying = [...upper];
    for (const each of queue) if (fits([...staying, each])) staying.push(each);
    const gone = inOrder.filter((each) => !staying.includes(each));
    const violations = gone.filter((each) => inOrder.indexOf(each) >= may).length;
    return { nodeName: 'n1', victims: gone, violations };
  }
}

/** Nodes with 0 to 12 free CPUs. A Pod takes what it requests, or else 1. Goes to the graded code as text. */
function makeRooms(): Fits[] {
  return Array.from({ length: 13 }, (_, free) => (pods) => {
    const cpus = pods.map(({ spec }) => Number(spec?.containers[0]?.resources?.requests?.cpu ?? 1));
    return cpus.reduce((sum, each) => sum + each, 0) <= free;
  });
}

/** An answer without violations. */
function victims(...names: string[]) {
  return { nodeName: 'n1', victims: names, violations: 0 };
}

/** A Pod that the budget of `web` covers. Its name ends with the minute of its start. */
function makeWebPod({
  startedAt,
  priority,
  cpus,
}: Record<'startedAt' | 'priority' | 'cpus', number>): Pod {
  const name = `web${startedAt}`;
  const containers = [{ name: 'c', resources: { requests: { cpu: `${cpus}` } } }];
  return {
    ...started(name, priority, startedAt),
    metadata: { name, labels: { app: 'web' } },
    spec: { priority, containers },
  };
}

function minuteOf({ status }: Pod): number {
  return Number(status?.startTime?.slice(14, 16));
}

/** Up to ten Pods, each started in a minute of its own, and room for some of them. */
const anyNode = fc.record({
  pods: fc.uniqueArray(
    fc.record({
      startedAt: fc.integer({ min: 1, max: 59 }),
      priority: oneOf([10, 9, 50, 99, 100, 101, 0, -5, 2_000_000_000]),
      cpus: fc.integer({ min: 1, max: 4 }),
    }),
    { maxLength: 10, selector: ({ startedAt }) => startedAt },
  ),
  freeCpus: fc.nat(12),
  disruptionsAllowed: fc.option(fc.nat(3), { nil: undefined }),
});
