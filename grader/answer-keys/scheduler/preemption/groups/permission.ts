import { expect, it } from 'vitest';
import { mayPreempt } from '#exercise/scheduler/preemption';
import { copyBack } from '#suite';
import { listKindsOf } from '../kinds-of-pods.ts';
import { leaving, nodeInfo, pod, preempted } from '../objects.ts';
import { expectEach } from './expect-each.ts';

/** Checks which Pods may push others out, and when. */
export function checkPermission(): void {
  const waiting = pod('shop', 100, { nominatedNodeName: 'n1' });

  it('lets a Pod preempt unless its policy is Never (rules 1 and 3)', () => {
    const nodes = [nodeInfo('n1', pod('old', 10))];
    const withPolicy = (preemptionPolicy: string) => {
      const shop = pod('shop', 100);
      return { ...shop, spec: { ...shop.spec!, preemptionPolicy } };
    };
    expect(mayPreempt(pod('shop', 100), nodes), 'No policy').toBe(true);
    expect(mayPreempt({}, nodes), 'A Pod with no fields').toBe(true);
    expect(mayPreempt(withPolicy('PreemptLowerPriority'), nodes)).toBe(true);
    expect(mayPreempt(withPolicy('Never'), nodes)).toBe(false);
  });

  it('waits while a victim on the nominated node is terminating (rule 2)', () => {
    const nodes = [nodeInfo('n2'), nodeInfo('n1', pod('db', 500), preempted('old', 10))];
    expect(mayPreempt(waiting, nodes)).toBe(false);
    expect(mayPreempt(waiting, [nodeInfo('n2'), nodeInfo('n1', pod('db', 500))])).toBe(true);
  });

  it('respects Never even if the Pod has a nominated node (rule 1)', () => {
    const never = { ...waiting, spec: { ...waiting.spec!, preemptionPolicy: 'Never' } };
    expect(mayPreempt(never, [nodeInfo('n1')]), 'No victims are left on n1').toBe(false);
    expect(mayPreempt(never, []), 'n1 is missing').toBe(false);
  });

  it('waits only if the same Pod is both preempted and lower in priority (rule 2)', () => {
    const nodes = [nodeInfo('n1', preempted('db', 500), pod('web', 10))];
    expect(mayPreempt(waiting, nodes), "db is more important, and web isn't a victim").toBe(true);
  });

  it('handles a priority of 0, and defaults a missing priority to 0 (rule 2)', () => {
    const plain = pod('shop', undefined, { nominatedNodeName: 'n1' });
    expect(mayPreempt(plain, [nodeInfo('n1', preempted('old', -1))])).toBe(false);
    expect(mayPreempt(plain, [nodeInfo('n1', preempted('old', 0))])).toBe(true);
    expect(mayPreempt(waiting, [nodeInfo('n1', preempted('old'))])).toBe(false);
  });

  it('ignores victims on other nodes (rule 2)', () => {
    const nodes = [nodeInfo('n1', pod('db', 500)), nodeInfo('n10', preempted('old', 10))];
    expect(mayPreempt(waiting, nodes)).toBe(true);
    expect(mayPreempt(waiting, nodes.toReversed()), 'n10 comes first').toBe(true);
    const fresh = pod('shop', 100);
    expect(mayPreempt(fresh, nodes), 'The Pod has no nominated node').toBe(true);
  });

  it('ignores a Pod that is being deleted for another reason (rule 2)', () => {
    expect(mayPreempt(waiting, [nodeInfo('n1', leaving(pod('old', 10)))])).toBe(true);
  });

  it('waits only for victims with a lower priority (rule 2)', () => {
    expect(mayPreempt(waiting, [nodeInfo('n1', preempted('old', 100))])).toBe(true);
    expect(mayPreempt(waiting, [nodeInfo('n1', preempted('old', 99))])).toBe(false);
    const below = pod('shop', -5, { nominatedNodeName: 'n1' });
    expect(mayPreempt(below, [nodeInfo('n1', preempted('old', -10))])).toBe(false);
  });

  it('waits for even one lower-priority victim, of any kind (rule 2)', () => {
    const cases = listKindsOf(preempted('old', 10)).map(([words, old]) => ({
      why: `The second victim is a Pod ${words}`,
      args: [waiting, [nodeInfo('n1', preempted('db', 500), old)]] as Parameters<typeof mayPreempt>,
      expected: false,
    }));
    expectEach(mayPreempt, cases);
  });

  it('makes even a Pod with the highest priority wait for its victims (rule 2)', () => {
    const critical = pod('dns', 2_000_001_000, { nominatedNodeName: 'n1' });
    expect(mayPreempt(critical, [nodeInfo('n1', preempted('old', 10))])).toBe(false);
  });

  it('handles a nominated node that is missing (rule 3)', () => {
    expect(mayPreempt(waiting, [nodeInfo('n2', preempted('old', 10))])).toBe(true);
    expect(mayPreempt(waiting, [])).toBe(true);
  });

  it("doesn't modify the arguments", () => {
    const pods = [preempted('old', 10), preempted('older', 40), preempted('oldest', 20)];
    const before = [waiting, [nodeInfo('n1', ...pods)]];
    expect(copyBack(mayPreempt, ...before).args, 'Your code modified its arguments').toEqual(
      before,
    );
  });
}
