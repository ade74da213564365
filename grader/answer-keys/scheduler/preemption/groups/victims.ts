import { deepEqual, type Pod } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { type Candidate, type Fits, selectVictims } from '#exercise/scheduler/preemption';
import { attachCalls, batch, copyBack, runBeside } from '#suite';
import { anyNode, createFitsCallbacks, createWebPod, expectedCandidate } from '../any-nodes.ts';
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
import { expectVictims, shop, victims } from './expect-victims.ts';
import { testProtectedVictims } from './protected-victims.ts';

/**
 * Tests which Pods on a node are selected as victims, to be evicted for the new Pod `shop`. All
 * lower-priority Pods are removed, then each is reprieved (put back) if `shop` still fits: first
 * those that a disruption budget protects, then the rest, most important first.
 *
 * The number after a Pod's name is its priority, and `fitsWithin(2)` leaves room for two other
 * Pods.
 */
export function testVictims(): void {
  /**
   * `fits` callbacks for 0 to 12 free CPUs. They run in the learner's sandbox, because calling back
   * into the suite is slow. Each test creates its own, since it may get a new sandbox.
   */
  const createSandboxFits = (): Fits[] => runBeside(selectVictims, createFitsCallbacks);

  it('picks only the Pods that have to go as victims (rules 7 to 10)', () => {
    const info = nodeInfo('n1', pod('batch', 10), pod('db', 500), pod('web', 50));
    expectVictims(
      selectVictims(shop, info, [], fitsWithin(2)),
      victims('batch'),
      'Rules 9 and 8: The node has batch (priority 10), db (500) and web (50). shop (100) fits if at most two stay. db is never removed, and web is put back first, which leaves no room for batch',
    );
    expectVictims(
      selectVictims(shop, info, [], fitsWithin(1)),
      victims('web', 'batch'),
      'Rules 9 and 8: The node has batch (priority 10), db (500) and web (50). shop (100) fits if only one of them stays',
    );
  });

  it('never picks a Pod with the same or a higher priority (rule 7)', () => {
    const info = nodeInfo('n1', pod('db', 500), pod('other', 100));
    expectVictims(
      selectVictims(shop, info, [], fitsWithin(1)),
      undefined,
      "The Pod shop has priority 100, and the node's Pods have 500 and 100",
    );
  });

  it('defaults a missing priority to 0 (rule 7)', () => {
    const noPriority = nodeInfo('n1', pod('web'));
    const negativePriority = nodeInfo('n1', pod('web', -1));
    expectVictims(
      selectVictims(pod('shop', 1), noPriority, [], fitsWithin(0)),
      victims('web'),
      'The Pod shop has priority 1, and needs the whole node. web has no priority',
    );
    expectVictims(
      selectVictims(pod('shop'), noPriority, [], fitsWithin(0)),
      undefined,
      'Neither shop nor web has a priority, so both count as 0',
    );
    expectVictims(
      selectVictims(pod('shop'), negativePriority, [], fitsWithin(0)),
      victims('web'),
      'The Pod shop has no priority, and needs the whole node. web has priority -1',
    );
  });

  it('returns undefined if there are no lower-priority Pods, even if the new Pod fits (rule 7)', () => {
    for (const info of [nodeInfo('n1', pod('db', 500)), nodeInfo('n1')])
      expectVictims(
        selectVictims(shop, info, [], fitsWithin(5)),
        undefined,
        'No Pod on the node has a lower priority than shop',
      );
  });

  it("returns undefined if removing every lower-priority Pod isn't enough (rule 8)", () => {
    const info = nodeInfo('n1', pod('db', 500), pod('web', 50));
    expectVictims(
      selectVictims(shop, info, [], fitsWithin(0)),
      undefined,
      "The Pod shop (priority 100) needs the whole node, but db (500) can't be a victim",
    );
  });

  it('reprieves the most important Pod first (rule 9)', () => {
    const info = nodeInfo('n1', pod('batch', 10), pod('web', 50), pod('job', 20));
    expectVictims(
      selectVictims(shop, info, [], fitsWithin(1)),
      victims('job', 'batch'),
      'Only one of batch (priority 10), web (50) and job (20) can stay',
    );
  });

  it('reprieves a smaller Pod after a larger one has become a victim (rule 9)', () => {
    const info = nodeInfo('n1', pod('large', 50), pod('small', 10), pod('medium', 20));
    const fits = fitsWithin(3, { large: 4, medium: 2 });
    expectVictims(
      selectVictims(shop, info, [], fits),
      victims('large'),
      'The Pod shop leaves room for 3 CPUs. In order of importance, `large` needs 4, `medium` 2 and `small` 1',
    );
  });

  it('reprieves the longer-running Pod first if priorities are equal (rule 9)', () => {
    const info = nodeInfo(
      'n1',
      startedPod('new', 10, 30),
      startedPod('old', 10, 5),
      pod('newest', 10),
    );
    expectVictims(
      selectVictims(shop, info, [], fitsWithin(2)),
      victims('newest'),
      'Two of three equal-priority Pods can stay. `old` started at 10:05, `new` at 10:30, and `newest` not yet',
    );
    expectVictims(
      selectVictims(shop, info, [], fitsWithin(1)),
      victims('new', 'newest'),
      'One of three equal-priority Pods can stay. `old` started at 10:05, `new` at 10:30, and `newest` not yet',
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
    expectVictims(
      selectVictims(shop, info, [], fitsWithin(1)),
      victims('b', 'd', 'a', 'c'),
      'Rule 9: Only one of a (priority -5), b (9), c (-10), d (0) and e (10) can stay',
    );
  });

  testProtectedVictims();

  it('can pick a Pod that is already being deleted (rule 7)', () => {
    const info = nodeInfo('n1', asTerminating(pod('old', 10)));
    expectVictims(
      selectVictims(shop, info, [], fitsWithin(0)),
      victims('old'),
      'The Pod shop needs the whole node. The Pod `old` has a lower priority, and is being deleted',
    );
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
        createCase(
          `Rule 7: The node has a lower-priority Pod ${description}`,
          shop,
          [old],
          candidate('n1', [old]),
        ),
      ),
      ...podVariants(pod('db', 500)).map(([description, db]) =>
        createCase(
          `Rules 8 and 7: The node has a higher-priority Pod ${description}`,
          shop,
          [db, pod('old', 10)],
          undefined,
        ),
      ),
      createCase(
        'Rule 7: The new Pod has priority 2000001000, and dns has 2000000000',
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
    expect(
      evicted,
      'Rules 9 and 8: The node has prod/web (priority 500), test/web (20) and dev/web (10). shop (100) fits if only one stays. Compared: the namespaces of the victims',
    ).toEqual(['test', 'dev']);
    expect(
      result?.violations,
      "Rule 10: dev/web is protected, but test/web isn't. Compared: the field violations",
    ).toBe(1);
  });

  it('picks many victims for a large Pod (rule 9)', () => {
    const pods = Array.from({ length: 30 }, (_, i) => pod(`web${i}`, i));
    attachCalls(() => [
      'selectVictims(shop, nodeInfo, [], fits)\n  The node has 30 lower-priority Pods. shop fits alongside 5 of them.',
    ]);
    const result = selectVictims(shop, nodeInfo('n1', ...pods), [], createSandboxFits()[5]!);
    expect(result?.victims.length, 'Compared: the number of victims').toBe(25);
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

  it('handles random nodes', async () => {
    const localFits = createFitsCallbacks();
    const sandboxFits = createSandboxFits();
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
        expectVictims(selectVictims(shop, info, budgets, fits), expected, message);
        expect(actual, `${message}. Compared: the result of an earlier, identical call`).toEqual(
          expected,
        );
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
