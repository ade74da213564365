import { expect, it } from 'vitest';
import { type DaemonPod, podsToReplace } from '#exercise/controllers/daemonset';
import { copyBack } from '#suite';
import { compareReplaced } from '../compare-results.ts';
import { callPodsToReplace } from '../logged-calls.ts';
import { pod } from '../objects.ts';

/** Tests `podsToReplace`, which picks the old Pods to delete during a rolling update. */
export function testRollingUpdates(): void {
  /** Builds Pods from strings such as `old a` and `new b down`, where `down` means unavailable. */
  const daemonPods = (...specs: string[]): DaemonPod[] =>
    specs.map((text) => {
      const [age, name = '', down] = text.split(' ');
      return { pod: pod(name, { on: `n-${name}` }), isOld: age === 'old', isAvailable: !down };
    });
  const expectReplaced = (
    pods: readonly DaemonPod[],
    maxUnavailable: number,
    expected: readonly string[],
  ) => compareReplaced(pods, maxUnavailable, callPodsToReplace(pods, maxUnavailable), expected);

  it('deletes up to maxUnavailable old Pods, in array order (rule 14)', () => {
    const pods = daemonPods('old c', 'old b', 'old a');
    expectReplaced(pods, 1, ['c']);
    expectReplaced(pods, 2, ['b', 'c']);
    expectReplaced(pods, 5, ['a', 'b', 'c']);
    expectReplaced(pods, 0, []);
  });

  it('never deletes new Pods (rules 13 and 14)', () => {
    expectReplaced(daemonPods('new a', 'new b down', 'old c'), 3, ['c']);
    expectReplaced(daemonPods('new a', 'new b down'), 3, []);
  });

  it("counts a new Pod toward the limit only if it's unavailable, in any position (rule 14)", () => {
    expectReplaced(daemonPods('new a', 'old b', 'new c', 'old d', 'old e'), 2, ['b', 'd']);
    expectReplaced(daemonPods('old a', 'old b', 'new c down'), 2, ['a']);
    expectReplaced(daemonPods('old a', 'old b', 'new c down', 'old d down'), 3, ['a', 'd']);
    expectReplaced(daemonPods(...[...'abcdefghijkl'].map((name) => `old ${name}`)), 10, [
      ...'abcdefghij',
    ]);
    expectReplaced(daemonPods(), 1, []);
  });

  it("waits for a new Pod that isn't available yet (rule 14)", () => {
    const pods = daemonPods('new a down', 'old b', 'old c');
    expectReplaced(pods, 1, []);
    expectReplaced(pods, 2, ['b']);
  });

  it('deletes unavailable old Pods immediately (rule 13)', () => {
    expectReplaced(daemonPods('old a down', 'old b down', 'old c down'), 1, ['a', 'b', 'c']);
    expectReplaced(daemonPods('new a down', 'old b down'), 1, ['b']);
    const stuck = { pod: pod('a', { phase: 'Pending' }), isOld: true, isAvailable: false };
    expectReplaced([stuck], 1, ['a']);
  });

  it('counts a terminating Pod as unavailable and waits for it (rule 14)', () => {
    const terminating = { pod: pod('a', { isLeaving: true }), isOld: false, isAvailable: false };
    expectReplaced([terminating, ...daemonPods('old b')], 1, []);
  });

  it('counts unavailable old Pods toward the limit (rule 14)', () => {
    const pods = daemonPods('old a', 'old b down', 'old c', 'old d');
    expectReplaced(pods, 1, ['b']);
    expectReplaced(pods, 2, ['a', 'b']);
    expectReplaced(daemonPods('old b down', 'old a', 'old c'), 2, ['a', 'b']);
  });

  it('deletes no available Pod if too many are already unavailable (rule 14)', () => {
    expectReplaced(
      daemonPods('new a down', 'new b down', 'new c down', 'old d', 'old e', 'old f'),
      1,
      [],
    );
  });

  it("doesn't modify the input array", () => {
    const pods = daemonPods('old a', 'new b', 'old c down');
    expect(copyBack(podsToReplace, pods, 2).args, 'Compared: the arguments after the call').toEqual(
      [pods, 2],
    );
  });
}
