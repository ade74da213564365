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

  it('the Pods that must go are victims, and all others stay (rules 7 to 10)', () => {
    const on = nodeInfo('n1', pod('batch', 10), pod('db', 500), pod('web', 50));
    expect(shorten(selectVictims(shop, on, [], room(2)))).toEqual(victims('batch'));
    expect(shorten(selectVictims(shop, on, [], room(1)))).toEqual(victims('web', 'batch'));
  });

  it('a Pod with the same or a higher priority cannot go (rule 7)', () => {
    const on = nodeInfo('n1', pod('db', 500), pod('other', 100));
    expect(shorten(selectVictims(shop, on, [], room(1)))).toBeUndefined();
  });

  it('a Pod without a priority has 0 (rule 7)', () => {
    const plain = nodeInfo('n1', pod('web'));
    const below = nodeInfo('n1', pod('web', -1));
    expect(shorten(selectVictims(pod('shop', 1), plain, [], room(0)))).toEqual(victims('web'));
    expect(shorten(selectVictims(pod('shop'), plain, [], room(0)))).toBeUndefined();
    expect(shorten(selectVictims(pod('shop'), below, [], room(0)))).toEqual(victims('web'));
  });

  it('without Pods of a lower priority there is no answer, even if the new Pod fits (rule 7)', () => {
    for (const on of [nodeInfo('n1', pod('db', 500)), nodeInfo('n1')])
      expect(shorten(selectVictims(shop, on, [], room(5)))).toBeUndefined();
  });

  it('if all Pods can stay, the list of victims is empty (rule 10)', () => {
    const on = nodeInfo('n1', labeled('web', 50), labeled('db', 10));
    expect(shorten(selectVictims(shop, on, [budget('db', 0)], room(2)))).toEqual(victims());
  });

  it('priorities are numbers, and can be 0 or negative (rules 9 and 10)', () => {
    const on = nodeInfo('n1', pod('a', -5), pod('b', 9), pod('c', -10), pod('d', 0), pod('e', 10));
    expect(shorten(selectVictims(shop, on, [], room(1)))).toEqual(victims('b', 'd', 'a', 'c'));
  });

  it('if the new Pod does not fit without them, nobody goes (rule 8)', () => {
    const on = nodeInfo('n1', pod('db', 500), pod('web', 50));
    expect(shorten(selectVictims(shop, on, [], room(0)))).toBeUndefined();
  });

  it('the most important Pod is put back first (rule 9)', () => {
    const on = nodeInfo('n1', pod('batch', 10), pod('web', 50), pod('job', 20));
    expect(shorten(selectVictims(shop, on, [], room(1)))).toEqual(victims('job', 'batch'));
  });

  it('a smaller Pod can stay after a larger one had to go (rule 9)', () => {
    const on = nodeInfo('n1', pod('large', 50), pod('small', 10), pod('medium', 20));
    const fits = room(3, { large: 4, medium: 2 });
    expect(shorten(selectVictims(shop, on, [], fits))).toEqual(victims('large'));
  });

  it('of equal priorities, the Pod that has run longer is put back first (rule 9)', () => {
    const on = nodeInfo('n1', started('new', 10, 30), started('old', 10, 5), pod('newest', 10));
    expect(shorten(selectVictims(shop, on, [], room(2)))).toEqual(victims('newest'));
    expect(shorten(selectVictims(shop, on, [], room(1)))).toEqual(victims('new', 'newest'));
  });

  it('protected Pods are put back before more important ones (rule 9)', () => {
    const on = nodeInfo('n1', labeled('web', 50), labeled('db', 10));
    const answer = selectVictims(shop, on, [budget('db', 0)], room(1));
    expect(shorten(answer)).toEqual(victims('web'));
  });

  it('a protected Pod is put back once, and takes its room once (rule 9)', () => {
    const on = nodeInfo('n1', labeled('db', 90), labeled('web', 50), labeled('job', 20));
    const answer = selectVictims(shop, on, [budget('db', 0)], room(2));
    expect(shorten(answer), 'There is room for two, and db is protected').toEqual(victims('job'));
  });

  it('the most important Pods use up the budget (rule 9)', () => {
    const on = nodeInfo('n1', labeled('web1', 10), labeled('web2', 50), labeled('db', 20));
    const answer = selectVictims(shop, on, [budget('web', 1)], room(1));
    expect(shorten(answer), 'Only web1 is protected, because web2 takes what may go').toEqual(
      victims('web2', 'db'),
    );
  });

  it('the victims are in order, and the protected ones are counted (rule 10)', () => {
    const on = nodeInfo('n1', labeled('db', 10), labeled('web', 50), labeled('job', 20));
    const answer = selectVictims(shop, on, [budget('db', 0), budget('job', 0)], room(0));
    expect(shorten(answer)).toEqual({ ...victims('web', 'job', 'db'), violations: 2 });
  });

  it('of the protected Pods, too, the most important one is put back first (rule 9)', () => {
    const on = nodeInfo('n1', labeled('web1', 10), labeled('web2', 50));
    const answer = selectVictims(shop, on, [budget('web', 0)], room(1));
    expect(shorten(answer)).toEqual({ ...victims('web1'), violations: 1 });
  });

  it('a Pod that cannot go takes nothing from a budget (rule 9)', () => {
    const on = nodeInfo('n1', labeled('web1', 500), labeled('web2', 50));
    const answer = selectVictims(shop, on, [budget('web', 1)], room(1));
    expect(shorten(answer), 'web1 cannot go, so web2 is not protected').toEqual(victims('web2'));
  });

  it('a victim stays protected, even if the Pod that used up the budget can stay (rule 10)', () => {
    const on = nodeInfo('n1', labeled('web1', 50), labeled('web2', 10));
    const answer = selectVictims(shop, on, [budget('web', 1)], room(1, { web2: 2 }));
    expect(shorten(answer), 'web2 is protected, but too large').toEqual({
      ...victims('web2'),
      violations: 1,
    });
  });

  it('of victims with equal priorities, the one that has run longer comes first (rule 10)', () => {
    const old = started('old', 10, 5);
    const web = { ...started('web', 10, 30), metadata: labeled('web').metadata! };
    const answer = selectVictims(shop, nodeInfo('n1', web, old), [budget('web', 0)], room(0));
    expect(shorten(answer)).toEqual({ ...victims('old', 'web'), violations: 1 });
  });

  it('a Pod that is being deleted already can be a victim, too (rule 7)', () => {
    const on = nodeInfo('n1', leaving(pod('old', 10)));
    expect(shorten(selectVictims(shop, on, [], room(0)))).toEqual(victims('old'));
  });

  it('only its priority says whether a Pod can go (rules 7 and 8)', () => {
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

  it('Pods of the same name in two namespaces are two Pods (rules 7 to 10)', () => {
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

  it('a large Pod can have many victims (rule 9)', () => {
    const pods = Array.from({ length: 30 }, (_, i) => pod(`web${i}`, i));
    attachCalls(() => [
      'selectVictims(shop, nodeInfo, [], fits)\n  The node has 30 Pods of lower priorities. shop fits beside 5 of them.',
    ]);
    const answer = selectVictims(shop, nodeInfo('n1', ...pods), [], quickRooms[5]!);
    expect(answer?.victims.length, 'How many victims').toBe(25);
  });

  it('neither the node nor the budgets are changed', () => {
    const before = [
      shop,
      nodeInfo('n1', pod('batch', 10), pod('web', 50), pod('job', 20)),
      [budget('web', 0)],
    ];
    const { args } = copyBack(selectVictims, ...before, room(1));
    expect(args.slice(0, 3), 'Your code changed its arguments').toEqual(before);
  });

  it('random nodes', () => {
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
        const why = `Beside shop, the node has room for ${freeCpus} CPUs`;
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
