import { deepEqual, type Pod, type PodDisruptionBudget } from 'course/kit';
import fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import { casesOf } from '#cases';
import { type Candidate, type Fits, selectVictims } from '#exercise/scheduler/preemption';
import { oneOf } from '#lifelike';
import { attachCalls, batch, copyBack, runBeside } from '#suite';
import {
  asTerminating,
  budget,
  candidate,
  fitsWithin,
  inNamespace,
  labeledPod,
  nodeInfo,
  pod,
  startedPod,
  summarize,
} from '../objects.ts';
import { podVariants } from '../pod-variants.ts';
import { expectEach } from './expect-each.ts';

/**
 * Tests which Pods on a node are selected as victims, to be evicted for the new Pod `shop`. All
 * lower-priority Pods are removed, then each is reprieved (put back) if `shop` still fits: first
 * those that a disruption budget protects, then the rest, most important first.
 *
 * The number after a Pod's name is its priority, and `fitsWithin(2)` leaves room for two other
 * Pods.
 */
export function testVictims(): void {
  const shop = pod('shop', 100);
  /**
   * `fits` callbacks for 0 to 12 free CPUs. They run in the learner's sandbox, because calling back
   * into the suite is slow.
   */
  let sandboxFits: Fits[];
  beforeAll(() => {
    sandboxFits = runBeside(selectVictims, createFitsCallbacks);
  });

  it('picks only the Pods that have to go as victims (rules 7 to 10)', () => {
    const info = nodeInfo('n1', pod('batch', 10), pod('db', 500), pod('web', 50));
    expect(summarize(selectVictims(shop, info, [], fitsWithin(2)))).toEqual(victims('batch'));
    expect(summarize(selectVictims(shop, info, [], fitsWithin(1)))).toEqual(
      victims('web', 'batch'),
    );
  });

  it('never picks a Pod with the same or a higher priority (rule 7)', () => {
    const info = nodeInfo('n1', pod('db', 500), pod('other', 100));
    expect(summarize(selectVictims(shop, info, [], fitsWithin(1)))).toBeUndefined();
  });

  it('defaults a missing priority to 0 (rule 7)', () => {
    const noPriority = nodeInfo('n1', pod('web'));
    const negativePriority = nodeInfo('n1', pod('web', -1));
    expect(summarize(selectVictims(pod('shop', 1), noPriority, [], fitsWithin(0)))).toEqual(
      victims('web'),
    );
    expect(summarize(selectVictims(pod('shop'), noPriority, [], fitsWithin(0)))).toBeUndefined();
    expect(summarize(selectVictims(pod('shop'), negativePriority, [], fitsWithin(0)))).toEqual(
      victims('web'),
    );
  });

  it('returns undefined if there are no lower-priority Pods, even if the new Pod fits (rule 7)', () => {
    for (const info of [nodeInfo('n1', pod('db', 500)), nodeInfo('n1')])
      expect(summarize(selectVictims(shop, info, [], fitsWithin(5)))).toBeUndefined();
  });

  it('returns no victims if every Pod can stay (rule 10)', () => {
    const info = nodeInfo('n1', labeledPod('web', 50), labeledPod('db', 10));
    expect(summarize(selectVictims(shop, info, [budget('db', 0)], fitsWithin(2)))).toEqual(
      victims(),
    );
  });

  it('compares priorities as numbers, including 0 and negative ones (rules 9 and 10)', () => {
    const info = nodeInfo(
      'n1',
      pod('a', -5),
      pod('b', 9),
      pod('c', -10),
      pod('d', 0),
      pod('e', 10),
    );
    expect(summarize(selectVictims(shop, info, [], fitsWithin(1)))).toEqual(
      victims('b', 'd', 'a', 'c'),
    );
  });

  it("returns undefined if removing every lower-priority Pod isn't enough (rule 8)", () => {
    const info = nodeInfo('n1', pod('db', 500), pod('web', 50));
    expect(summarize(selectVictims(shop, info, [], fitsWithin(0)))).toBeUndefined();
  });

  it('reprieves the most important Pod first (rule 9)', () => {
    const info = nodeInfo('n1', pod('batch', 10), pod('web', 50), pod('job', 20));
    expect(summarize(selectVictims(shop, info, [], fitsWithin(1)))).toEqual(
      victims('job', 'batch'),
    );
  });

  it('reprieves a smaller Pod after a larger one has become a victim (rule 9)', () => {
    const info = nodeInfo('n1', pod('large', 50), pod('small', 10), pod('medium', 20));
    const fits = fitsWithin(3, { large: 4, medium: 2 });
    expect(summarize(selectVictims(shop, info, [], fits))).toEqual(victims('large'));
  });

  it('reprieves the longer-running Pod first if priorities are equal (rule 9)', () => {
    const info = nodeInfo(
      'n1',
      startedPod('new', 10, 30),
      startedPod('old', 10, 5),
      pod('newest', 10),
    );
    expect(summarize(selectVictims(shop, info, [], fitsWithin(2)))).toEqual(victims('newest'));
    expect(summarize(selectVictims(shop, info, [], fitsWithin(1)))).toEqual(
      victims('new', 'newest'),
    );
  });

  it('reprieves protected Pods before more important ones (rule 9)', () => {
    const info = nodeInfo('n1', labeledPod('web', 50), labeledPod('db', 10));
    const result = selectVictims(shop, info, [budget('db', 0)], fitsWithin(1));
    expect(summarize(result)).toEqual(victims('web'));
  });

  it("reprieves a protected Pod only once, so that it isn't counted twice (rule 9)", () => {
    const info = nodeInfo('n1', labeledPod('db', 90), labeledPod('web', 50), labeledPod('job', 20));
    const result = selectVictims(shop, info, [budget('db', 0)], fitsWithin(2));
    expect(summarize(result), 'There is room for two, and db is protected').toEqual(victims('job'));
  });

  it('uses up the budget on the most important Pods (rule 9)', () => {
    const info = nodeInfo(
      'n1',
      labeledPod('web1', 10),
      labeledPod('web2', 50),
      labeledPod('db', 20),
    );
    const result = selectVictims(shop, info, [budget('web', 1)], fitsWithin(1));
    expect(
      summarize(result),
      'Only web1 is protected, because web2 uses up the allowed disruption',
    ).toEqual(victims('web2', 'db'));
  });

  it('sorts the victims and counts the protected ones (rule 10)', () => {
    const info = nodeInfo('n1', labeledPod('db', 10), labeledPod('web', 50), labeledPod('job', 20));
    const result = selectVictims(shop, info, [budget('db', 0), budget('job', 0)], fitsWithin(0));
    expect(summarize(result)).toEqual({ ...victims('web', 'job', 'db'), violations: 2 });
  });

  it('reprieves the most important of the protected Pods first (rule 9)', () => {
    const info = nodeInfo('n1', labeledPod('web1', 10), labeledPod('web2', 50));
    const result = selectVictims(shop, info, [budget('web', 0)], fitsWithin(1));
    expect(summarize(result)).toEqual({ ...victims('web1'), violations: 1 });
  });

  it("doesn't count a Pod against a budget if it can't be a victim (rule 9)", () => {
    const info = nodeInfo('n1', labeledPod('web1', 500), labeledPod('web2', 50));
    const result = selectVictims(shop, info, [budget('web', 1)], fitsWithin(1));
    expect(summarize(result), "web1 can't be a victim, so web2 isn't protected").toEqual(
      victims('web2'),
    );
  });

  it('counts a violation even if the Pod that used up the budget is reprieved (rule 10)', () => {
    const info = nodeInfo('n1', labeledPod('web1', 50), labeledPod('web2', 10));
    const result = selectVictims(shop, info, [budget('web', 1)], fitsWithin(1, { web2: 2 }));
    expect(summarize(result), 'web2 is protected, but too large').toEqual({
      ...victims('web2'),
      violations: 1,
    });
  });

  it('lists the longer-running victim first if priorities are equal (rule 10)', () => {
    const old = startedPod('old', 10, 5);
    const web = { ...startedPod('web', 10, 30), metadata: labeledPod('web').metadata! };
    const result = selectVictims(shop, nodeInfo('n1', web, old), [budget('web', 0)], fitsWithin(0));
    expect(summarize(result)).toEqual({ ...victims('old', 'web'), violations: 1 });
  });

  it('can pick a Pod that is already being deleted (rule 7)', () => {
    const info = nodeInfo('n1', asTerminating(pod('old', 10)));
    expect(summarize(selectVictims(shop, info, [], fitsWithin(0)))).toEqual(victims('old'));
  });

  it('decides whether a Pod can be a victim by its priority alone (rules 7 and 8)', () => {
    const fits = fitsWithin(0);
    const createCase = (
      message: string,
      preemptor: Pod,
      pods: Pod[],
      expected: Candidate | undefined,
    ) => ({
      message: `${message}. The new Pod needs the whole node`,
      args: [preemptor, nodeInfo('n1', ...pods), [], fits] as Parameters<typeof selectVictims>,
      expected,
    });
    const critical = pod('dns', 2_000_000_000);
    expectEach(selectVictims, [
      ...podVariants(pod('old', 10)).map(([description, old]) =>
        createCase(`old is a Pod ${description}`, shop, [old], candidate('n1', [old])),
      ),
      ...podVariants(pod('db', 500)).map(([description, db]) =>
        createCase(`db is a Pod ${description}`, shop, [db, pod('old', 10)], undefined),
      ),
      createCase(
        'Both priorities are very high',
        pod('proxy', 2_000_001_000),
        [critical],
        candidate('n1', [critical]),
      ),
    ]);
  });

  it('distinguishes Pods with the same name in different namespaces (rules 7 to 10)', () => {
    const web = (namespace: string, priority: number) =>
      inNamespace(namespace, labeledPod('web', priority));
    const info = nodeInfo('n1', web('prod', 500), web('test', 20), web('dev', 10));
    const result = selectVictims(shop, info, [inNamespace('dev', budget('web', 0))], fitsWithin(1));
    const evicted = result?.victims.map(({ metadata }) => metadata?.namespace);
    expect(evicted, 'The namespaces of the victims. There is room for one Pod').toEqual([
      'test',
      'dev',
    ]);
    expect(result?.violations, 'Only web in dev is protected').toBe(1);
  });

  it('picks many victims for a large Pod (rule 9)', () => {
    const pods = Array.from({ length: 30 }, (_, i) => pod(`web${i}`, i));
    attachCalls(() => [
      'selectVictims(shop, nodeInfo, [], fits)\n  The node has 30 lower-priority Pods. shop fits alongside 5 of them.',
    ]);
    const result = selectVictims(shop, nodeInfo('n1', ...pods), [], sandboxFits[5]!);
    expect(result?.victims.length, 'The number of victims').toBe(25);
  });

  it("doesn't modify the node or the budgets", () => {
    const before = [
      shop,
      nodeInfo('n1', pod('batch', 10), pod('web', 50), pod('job', 20)),
      [budget('web', 0)],
    ];
    const { args } = copyBack(selectVictims, ...before, fitsWithin(1));
    expect(args.slice(0, 3), 'Your code modified its arguments').toEqual(before);
  });

  it('handles random nodes', () => {
    const localFits = createFitsCallbacks();
    const property = fc.property(casesOf(anyNode, 60), (nodes) => {
      const cases = nodes.map(({ pods, freeCpus, disruptionsAllowed }) => {
        const info = nodeInfo('n1', ...pods.map(createWebPod));
        const budgets = disruptionsAllowed === undefined ? [] : [budget('web', disruptionsAllowed)];
        return { info, budgets, freeCpus };
      });
      const outcomes = batch(
        selectVictims,
        cases.map(({ info, budgets, freeCpus }) => [shop, info, budgets, sandboxFits[freeCpus]]),
      );
      for (const [i, { info, budgets, freeCpus }] of cases.entries()) {
        const result = outcomes[i]!;
        const fits: Fits = (pods) => localFits[freeCpus]!(pods);
        const expected = summarize(expectedCandidate(info.pods, budgets, fits));
        const actual =
          'value' in result ? summarize(result.value as Candidate | undefined) : result;
        if (deepEqual(actual, expected)) continue;
        // Repeat the call on its own, so that the learner sees one case with its calls to `fits`.
        const message = `With shop on it, the node has ${freeCpus} CPUs left for other Pods`;
        expect(summarize(selectVictims(shop, info, budgets, fits)), message).toEqual(expected);
        expect(actual, message).toEqual(expected);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });

  /**
   * Computes the expected victims by queuing the lower-priority Pods and reprieving them from the
   * front.
   */
  function expectedCandidate(
    pods: readonly Pod[],
    [onlyBudget]: PodDisruptionBudget[],
    fits: (pods: readonly Pod[]) => boolean,
  ): Candidate | undefined {
    const rank = (each: Pod) => -(each.spec?.priority ?? 0) * 100 + minuteOf(each);
    const lower = pods.filter((each) => (each.spec?.priority ?? 0) < 100);
    const inOrder = lower.sort((a, b) => rank(a) - rank(b));
    const notLower = pods.filter((each) => !lower.includes(each));
    if (lower.length === 0 || !fits(notLower)) return undefined;
    const allowedCount = onlyBudget?.status?.disruptionsAllowed ?? lower.length;
    const queue = [...inOrder.slice(allowedCount), ...inOrder.slice(0, allowedCount)];
    const staying = [...notLower];
    for (const each of queue) if (fits([...staying, each])) staying.push(each);
    const evicted = inOrder.filter((each) => !staying.includes(each));
    const violations = evicted.filter((each) => inOrder.indexOf(each) >= allowedCount).length;
    return { nodeName: 'n1', victims: evicted, violations };
  }
}

/**
 * Creates `fits` callbacks for 0 to 12 free CPUs. A Pod counts as its CPU request, or 1 if it has
 * none. This function is sent to the sandbox as source text.
 */
function createFitsCallbacks(): Fits[] {
  return Array.from({ length: 13 }, (_, free) => (pods) => {
    const cpus = pods.map(({ spec }) => Number(spec?.containers[0]?.resources?.requests?.cpu ?? 1));
    return cpus.reduce((sum, each) => sum + each, 0) <= free;
  });
}

/** Returns the expected summary for these victims, with no violations. */
function victims(...names: string[]) {
  return { nodeName: 'n1', victims: names, violations: 0 };
}

/** Creates a Pod covered by the `web` budget. Its name ends with the minute at which it started. */
function createWebPod({
  startedAt,
  priority,
  cpus,
}: Record<'startedAt' | 'priority' | 'cpus', number>): Pod {
  const name = `web${startedAt}`;
  const containers = [{ name: 'c', resources: { requests: { cpu: `${cpus}` } } }];
  return {
    ...startedPod(name, priority, startedAt),
    metadata: { name, labels: { app: 'web' } },
    spec: { priority, containers },
  };
}

function minuteOf({ status }: Pod): number {
  return Number(status?.startTime?.slice(14, 16));
}

/** A node with up to ten Pods, each started in a different minute, and room for some of them. */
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
