import { expect, it } from 'vitest';
import { type DaemonPod, podsToReplace } from '#exercise/controllers/daemonset';
import { copyBack } from '#suite';
import { askReplaced } from '../ask.ts';
import { namesOf, pod } from '../objects.ts';

/** The tests of the group "A new version". */
export function replacePods(): void {
  /** Pods by their names: `old a`, `new b down`. The last word says that the Pod is not available. */
  const daemons = (...texts: string[]): DaemonPod[] =>
    texts.map((text) => {
      const [age, name = '', down] = text.split(' ');
      return { pod: pod(name, { on: `n-${name}` }), isOld: age === 'old', isAvailable: !down };
    });
  const replace = (most: number, ...texts: string[]): string[] =>
    namesOf(askReplaced(daemons(...texts), most));

  it('as many old Pods as can be unavailable are deleted, the first ones of the list (rule 14)', () => {
    const pods = ['old c', 'old b', 'old a'];
    expect(replace(1, ...pods), 'maxUnavailable is 1').toEqual(['c']);
    expect(replace(2, ...pods), 'maxUnavailable is 2').toEqual(['b', 'c']);
    expect(replace(5, ...pods), 'maxUnavailable is 5').toEqual(['a', 'b', 'c']);
    expect(replace(0, ...pods), 'maxUnavailable is 0').toEqual([]);
  });

  it('new Pods are not deleted (rules 13 and 14)', () => {
    expect(replace(3, 'new a', 'new b down', 'old c')).toEqual(['c']);
    expect(replace(3, 'new a', 'new b down')).toEqual([]);
  });

  it('new Pods that are available use up nothing, and those that are not count wherever they stand (rule 14)', () => {
    expect(replace(2, 'new a', 'old b', 'new c', 'old d', 'old e')).toEqual(['b', 'd']);
    expect(replace(2, 'old a', 'old b', 'new c down')).toEqual(['a']);
    expect(replace(3, 'old a', 'old b', 'new c down', 'old d down')).toEqual(['a', 'd']);
    expect(replace(10, ...[...'abcdefghijkl'].map((name) => `old ${name}`))).toEqual([
      ...'abcdefghij',
    ]);
    expect(replace(1)).toEqual([]);
  });

  it('a new Pod that is not available yet counts, so the update waits for it (rule 14)', () => {
    const pods = ['new a down', 'old b', 'old c'];
    expect(replace(1, ...pods), 'maxUnavailable is 1').toEqual([]);
    expect(replace(2, ...pods), 'maxUnavailable is 2').toEqual(['b']);
  });

  it('old Pods that are not available are deleted at once (rule 13)', () => {
    expect(replace(1, 'old a down', 'old b down', 'old c down')).toEqual(['a', 'b', 'c']);
    expect(replace(1, 'new a down', 'old b down'), 'a has used up the 1').toEqual(['b']);
    const stuck = { pod: pod('a', { phase: 'Pending' }), isOld: true, isAvailable: false };
    expect(namesOf(askReplaced([stuck], 1)), 'Its image does not exist').toEqual(['a']);
  });

  it('a Pod that is leaving is not available, so the update waits for it (rule 14)', () => {
    const leaving = { pod: pod('a', { isLeaving: true }), isOld: false, isAvailable: false };
    expect(namesOf(askReplaced([leaving, ...daemons('old b')], 1))).toEqual([]);
  });

  it('old Pods that are not available count, too (rule 14)', () => {
    const pods = ['old a', 'old b down', 'old c', 'old d'];
    expect(replace(1, ...pods), 'maxUnavailable is 1').toEqual(['b']);
    expect(replace(2, ...pods), 'maxUnavailable is 2').toEqual(['a', 'b']);
    expect(replace(2, 'old b down', 'old a', 'old c'), 'b is the first one').toEqual(['a', 'b']);
  });

  it('more Pods than allowed are not available: no available one is deleted (rule 14)', () => {
    expect(replace(1, 'new a down', 'new b down', 'new c down', 'old d', 'old e', 'old f')).toEqual(
      [],
    );
  });

  it('the list is not changed', () => {
    const pods = daemons('old a', 'new b', 'old c down');
    expect(copyBack(podsToReplace, pods, 2).args).toEqual([pods, 2]);
  });
}
