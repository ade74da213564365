import { expect, it } from 'vitest';
import { mayPreempt } from '#exercise/scheduler/preemption';
import { copyBack } from '#suite';
import { asTerminating, nodeInfo, pod, preemptedPod } from '../objects.ts';
import { podVariants } from '../pod-variants.ts';
import { expectEach } from './expect-each.ts';

/**
 * Tests when a Pod is eligible to preempt others. After a preemption, the Pod is nominated for that
 * node and must wait while its victims (the Pods that were evicted for it) terminate. The number
 * after a Pod's name is its priority.
 */
export function testEligibility(): void {
  const nominated = pod('shop', 100, { nominatedNodeName: 'n1' });

  it('lets a Pod preempt unless its policy is Never (rules 1 and 3)', () => {
    const nodes = [nodeInfo('n1', pod('old', 10))];
    const withPolicy = (preemptionPolicy: string) => {
      const shop = pod('shop', 100);
      return { ...shop, spec: { ...shop.spec!, preemptionPolicy } };
    };
    expect(
      mayPreempt(pod('shop', 100), nodes),
      'Rules 1 and 3: The Pod has no preemptionPolicy and no nominated node',
    ).toBe(true);
    expect(mayPreempt({}, nodes), 'The Pod has no fields at all').toBe(true);
    expect(
      mayPreempt(withPolicy('PreemptLowerPriority'), nodes),
      "The Pod's preemptionPolicy is PreemptLowerPriority, and it has no nominated node",
    ).toBe(true);
    expect(
      mayPreempt(withPolicy('Never'), nodes),
      "Rule 1: The Pod's preemptionPolicy is Never",
    ).toBe(false);
  });

  it('waits while a victim on the nominated node is terminating (rule 2)', () => {
    const nodes = [nodeInfo('n2'), nodeInfo('n1', pod('db', 500), preemptedPod('old', 10))];
    expect(
      mayPreempt(nominated, nodes),
      'The Pod `shop` (priority 100) is nominated for n1, which has `db` (500) and the preempted Pod `old` (10)',
    ).toBe(false);
    expect(
      mayPreempt(nominated, [nodeInfo('n2'), nodeInfo('n1', pod('db', 500))]),
      'The Pod shop is nominated for n1, which has no preempted Pod',
    ).toBe(true);
  });

  it('respects Never even if the Pod has a nominated node (rule 1)', () => {
    const never = { ...nominated, spec: { ...nominated.spec!, preemptionPolicy: 'Never' } };
    expect(
      mayPreempt(never, [nodeInfo('n1')]),
      "The Pod's preemptionPolicy is Never, and its nominated node is empty",
    ).toBe(false);
    expect(
      mayPreempt(never, []),
      "The Pod's preemptionPolicy is Never, and its nominated node is missing",
    ).toBe(false);
  });

  it('waits only if the same Pod is both preempted and lower in priority (rule 2)', () => {
    const nodes = [nodeInfo('n1', preemptedPod('db', 500), pod('web', 10))];
    expect(
      mayPreempt(nominated, nodes),
      "On the nominated node, db has been preempted, but has a higher priority than shop. web has a lower priority, but hasn't been preempted",
    ).toBe(true);
  });

  it('ignores victims on other nodes (rule 2)', () => {
    const nodes = [nodeInfo('n1', pod('db', 500)), nodeInfo('n10', preemptedPod('old', 10))];
    expect(
      mayPreempt(nominated, nodes),
      'The Pod shop is nominated for n1, but the preempted Pod is on n10',
    ).toBe(true);
    expect(
      mayPreempt(nominated, nodes.toReversed()),
      'The Pod shop is nominated for n1, but the preempted Pod is on n10, which comes first',
    ).toBe(true);
    const fresh = pod('shop', 100);
    expect(mayPreempt(fresh, nodes), 'The Pod has no nominated node').toBe(true);
  });

  it('ignores a Pod that is being deleted for another reason (rule 2)', () => {
    expect(
      mayPreempt(nominated, [nodeInfo('n1', asTerminating(pod('old', 10)))]),
      "The Pod `old` is being deleted, but hasn't been preempted",
    ).toBe(true);
  });

  it('waits only for victims with a lower priority (rule 2)', () => {
    expect(
      mayPreempt(nominated, [nodeInfo('n1', preemptedPod('old', 100))]),
      'The Pod shop and the preempted Pod on its nominated node both have priority 100',
    ).toBe(true);
    expect(
      mayPreempt(nominated, [nodeInfo('n1', preemptedPod('old', 99))]),
      'The Pod shop has priority 100, and the preempted Pod on its nominated node has 99',
    ).toBe(false);
    const negativePriority = pod('shop', -5, { nominatedNodeName: 'n1' });
    expect(
      mayPreempt(negativePriority, [nodeInfo('n1', preemptedPod('old', -10))]),
      'The Pod shop has priority -5, and the preempted Pod on its nominated node has -10',
    ).toBe(false);
  });

  it('handles a priority of 0, and defaults a missing priority to 0 (rule 2)', () => {
    const noPriority = pod('shop', undefined, { nominatedNodeName: 'n1' });
    expect(
      mayPreempt(noPriority, [nodeInfo('n1', preemptedPod('old', -1))]),
      'The Pod shop has no priority, which counts as 0. The preempted Pod on its nominated node has -1',
    ).toBe(false);
    expect(
      mayPreempt(noPriority, [nodeInfo('n1', preemptedPod('old', 0))]),
      'The Pod shop has no priority, which counts as 0. The preempted Pod on its nominated node has 0 too',
    ).toBe(true);
    expect(
      mayPreempt(nominated, [nodeInfo('n1', preemptedPod('old'))]),
      'The Pod shop has priority 100. The preempted Pod on its nominated node has none, which counts as 0',
    ).toBe(false);
  });

  it('waits for even one lower-priority victim, of any kind (rule 2)', () => {
    const cases = podVariants(preemptedPod('old', 10)).map(([description, old]) => ({
      message: `Of the two preempted Pods on the nominated node, only \`old\` has a lower priority than \`shop\`. It's a Pod ${description}`,
      args: [nominated, [nodeInfo('n1', preemptedPod('db', 500), old)]] as Parameters<
        typeof mayPreempt
      >,
      expected: false,
    }));
    expectEach(mayPreempt, cases);
  });

  it('makes even a Pod with the highest priority wait for its victims (rule 2)', () => {
    const critical = pod('dns', 2_000_001_000, { nominatedNodeName: 'n1' });
    expect(
      mayPreempt(critical, [nodeInfo('n1', preemptedPod('old', 10))]),
      'The Pod dns is nominated for n1, where a Pod with a lower priority has been preempted',
    ).toBe(false);
  });

  it('handles a nominated node that is missing (rule 3)', () => {
    expect(
      mayPreempt(nominated, [nodeInfo('n2', preemptedPod('old', 10))]),
      'The Pod shop is nominated for n1, but nodeInfos has only n2',
    ).toBe(true);
    expect(
      mayPreempt(nominated, []),
      'The Pod shop is nominated for n1, but nodeInfos is empty',
    ).toBe(true);
  });

  it("doesn't modify the arguments", () => {
    const pods = [preemptedPod('old', 10), preemptedPod('older', 40), preemptedPod('oldest', 20)];
    const before = [nominated, [nodeInfo('n1', ...pods)]];
    expect(copyBack(mayPreempt, ...before).args, 'Your code modified its arguments').toEqual(
      before,
    );
  });
}
