import { expect, it } from 'vitest';
import { mayPreempt } from '#exercise/scheduler/preemption';
import { copyBack } from '#suite';
import { listKindsOf } from '../kinds-of-pods.ts';
import { leaving, nodeInfo, pod, preempted } from '../objects.ts';
import { expectEach } from './expect-each.ts';

/** Checks which Pods may push others out, and when. */
export function checkPermission(): void {
  const waiting = pod('shop', 100, { nominatedNodeName: 'n1' });

  it('a Pod may preempt, unless its policy is Never (rules 1 and 3)', () => {
    const nodes = [nodeInfo('n1', pod('old', 10))];
    const withPolicy = (preemptionPolicy: string) => {
      const shop = pod('shop', 100);
      return { ...shop, spec: { ...shop.spec!, preemptionPolicy } };
    };
    expect(mayPreempt(pod('shop', 100), nodes), 'No policy').toBe(true);
    expect(mayPreempt({}, nodes), 'A Pod without any field').toBe(true);
    expect(mayPreempt(withPolicy('PreemptLowerPriority'), nodes)).toBe(true);
    expect(mayPreempt(withPolicy('Never'), nodes)).toBe(false);
  });

  it('while a victim on the nominated node stops, the Pod waits (rule 2)', () => {
    const nodes = [nodeInfo('n2'), nodeInfo('n1', pod('db', 500), preempted('old', 10))];
    expect(mayPreempt(waiting, nodes)).toBe(false);
    expect(mayPreempt(waiting, [nodeInfo('n2'), nodeInfo('n1', pod('db', 500))])).toBe(true);
  });

  it('Never also counts for a Pod that has a nominated node (rule 1)', () => {
    const never = { ...waiting, spec: { ...waiting.spec!, preemptionPolicy: 'Never' } };
    expect(mayPreempt(never, [nodeInfo('n1')]), 'No victim is left on n1').toBe(false);
    expect(mayPreempt(never, []), 'n1 is missing').toBe(false);
  });

  it('the same Pod must be preempted and have the lower priority (rule 2)', () => {
    const nodes = [nodeInfo('n1', preempted('db', 500), pod('web', 10))];
    expect(mayPreempt(waiting, nodes), 'db is more important, and web is no victim').toBe(true);
  });

  it('a priority of 0 is a priority, and a Pod without one has 0 (rule 2)', () => {
    const plain = pod('shop', undefined, { nominatedNodeName: 'n1' });
    expect(mayPreempt(plain, [nodeInfo('n1', preempted('old', -1))])).toBe(false);
    expect(mayPreempt(plain, [nodeInfo('n1', preempted('old', 0))])).toBe(true);
    expect(mayPreempt(waiting, [nodeInfo('n1', preempted('old'))])).toBe(false);
  });

  it('a victim on another node does not matter (rule 2)', () => {
    const nodes = [nodeInfo('n1', pod('db', 500)), nodeInfo('n10', preempted('old', 10))];
    expect(mayPreempt(waiting, nodes)).toBe(true);
    expect(mayPreempt(waiting, nodes.toReversed()), 'n10 comes first').toBe(true);
    const fresh = pod('shop', 100);
    expect(mayPreempt(fresh, nodes), 'The Pod has no nominated node').toBe(true);
  });

  it('a Pod that is deleted for another reason does not matter (rule 2)', () => {
    expect(mayPreempt(waiting, [nodeInfo('n1', leaving(pod('old', 10)))])).toBe(true);
  });

  it('only a victim with a lower priority makes room for this Pod (rule 2)', () => {
    expect(mayPreempt(waiting, [nodeInfo('n1', preempted('old', 100))])).toBe(true);
    expect(mayPreempt(waiting, [nodeInfo('n1', preempted('old', 99))])).toBe(false);
    const below = pod('shop', -5, { nominatedNodeName: 'n1' });
    expect(mayPreempt(below, [nodeInfo('n1', preempted('old', -10))])).toBe(false);
  });

  it('one victim with a lower priority is enough, of whatever kind it is (rule 2)', () => {
    const cases = listKindsOf(preempted('old', 10)).map(([words, old]) => ({
      why: `The second victim is a Pod ${words}`,
      args: [waiting, [nodeInfo('n1', preempted('db', 500), old)]] as Parameters<typeof mayPreempt>,
      expected: false,
    }));
    expectEach(mayPreempt, cases);
  });

  it('a Pod of the highest priority waits for its victims, too (rule 2)', () => {
    const critical = pod('dns', 2_000_001_000, { nominatedNodeName: 'n1' });
    expect(mayPreempt(critical, [nodeInfo('n1', preempted('old', 10))])).toBe(false);
  });

  it('the nominated node can be missing (rule 3)', () => {
    expect(mayPreempt(waiting, [nodeInfo('n2', preempted('old', 10))])).toBe(true);
    expect(mayPreempt(waiting, [])).toBe(true);
  });

  it('the arguments are not changed', () => {
    const pods = [preempted('old', 10), preempted('older', 40), preempted('oldest', 20)];
    const before = [waiting, [nodeInfo('n1', ...pods)]];
    expect(copyBack(mayPreempt, ...before).args, 'Your code changed its arguments').toEqual(before);
  });
}
