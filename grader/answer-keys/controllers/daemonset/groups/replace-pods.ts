import { expect, it } from 'vitest';
import { type DaemonPod, podsToReplace } from '#exercise/controllers/daemonset';
import { copyBack } from '#suite';
import { callPodsToReplace } from '../logged-calls.ts';
import { pod, sortedNames } from '../objects.ts';

/** Tests `podsToReplace`, which picks the old Pods to delete during a rolling update. */
export function testRollingUpdates(): void {
  /** Builds Pods from strings such as `old a` and `new b down`, where `down` means unavailable. */
  const daemonPods = (...specs: string[]): DaemonPod[] =>
    specs.map((text) => {
      const [age, name = '', down] = text.split(' ');
      return { pod: pod(name, { on: `n-${name}` }), isOld: age === 'old', isAvailable: !down };
    });
  const replace = (maxUnavailable: number, ...specs: string[]): string[] =>
    sortedNames(callPodsToReplace(daemonPods(...specs), maxUnavailable));

  it('deletes up to maxUnavailable old Pods, in array order (rule 14)', () => {
    const pods = ['old c', 'old b', 'old a'];
    expect(replace(1, ...pods), 'maxUnavailable is 1').toEqual(['c']);
    expect(replace(2, ...pods), 'maxUnavailable is 2').toEqual(['b', 'c']);
    expect(replace(5, ...pods), 'maxUnavailable is 5').toEqual(['a', 'b', 'c']);
    expect(replace(0, ...pods), 'maxUnavailable is 0').toEqual([]);
  });

  it('never deletes new Pods (rules 13 and 14)', () => {
    expect(replace(3, 'new a', 'new b down', 'old c')).toEqual(['c']);
    expect(replace(3, 'new a', 'new b down')).toEqual([]);
  });

  it("counts a new Pod toward the limit only if it's unavailable, in any position (rule 14)", () => {
    expect(replace(2, 'new a', 'old b', 'new c', 'old d', 'old e')).toEqual(['b', 'd']);
    expect(replace(2, 'old a', 'old b', 'new c down')).toEqual(['a']);
    expect(replace(3, 'old a', 'old b', 'new c down', 'old d down')).toEqual(['a', 'd']);
    expect(replace(10, ...[...'abcdefghijkl'].map((name) => `old ${name}`))).toEqual([
      ...'abcdefghij',
    ]);
    expect(replace(1)).toEqual([]);
  });

  it("waits for a new Pod that isn't available yet (rule 14)", () => {
    const pods = ['new a down', 'old b', 'old c'];
    expect(replace(1, ...pods), 'maxUnavailable is 1').toEqual([]);
    expect(replace(2, ...pods), 'maxUnavailable is 2').toEqual(['b']);
  });

  it('deletes unavailable old Pods immediately (rule 13)', () => {
    expect(replace(1, 'old a down', 'old b down', 'old c down')).toEqual(['a', 'b', 'c']);
    expect(replace(1, 'new a down', 'old b down'), 'a has already used up the limit of 1').toEqual([
      'b',
    ]);
    const stuck = { pod: pod('a', { phase: 'Pending' }), isOld: true, isAvailable: false };
    expect(sortedNames(callPodsToReplace([stuck], 1)), 'Its image does not exist').toEqual(['a']);
  });

  it('counts a terminating Pod as unavailable and waits for it (rule 14)', () => {
    const terminating = { pod: pod('a', { isLeaving: true }), isOld: false, isAvailable: false };
    expect(sortedNames(callPodsToReplace([terminating, ...daemonPods('old b')], 1))).toEqual([]);
  });

  it('counts unavailable old Pods toward the limit (rule 14)', () => {
    const pods = ['old a', 'old b down', 'old c', 'old d'];
    expect(replace(1, ...pods), 'maxUnavailable is 1').toEqual(['b']);
    expect(replace(2, ...pods), 'maxUnavailable is 2').toEqual(['a', 'b']);
    expect(replace(2, 'old b down', 'old a', 'old c'), 'b comes first').toEqual(['a', 'b']);
  });

  it('deletes no available Pod if too many are already unavailable (rule 14)', () => {
    expect(replace(1, 'new a down', 'new b down', 'new c down', 'old d', 'old e', 'old f')).toEqual(
      [],
    );
  });

  it("doesn't modify the input array", () => {
    const pods = daemonPods('old a', 'new b', 'old c down');
    expect(copyBack(podsToReplace, pods, 2).args).toEqual([pods, 2]);
  });
}
