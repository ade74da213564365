import type { Pod, Stored } from 'course/kit';
import { expect, it } from 'vitest';
import { findSurplus } from '#exercise/controllers/daemonset';
import { copyBack } from '#suite';
import { nameOf } from '../describe.ts';
import { callFindSurplus } from '../logged-calls.ts';
import { pod, podsOn, sortedNames } from '../objects.ts';

/**
 * Tests `findSurplus`, which picks the DaemonSet Pods to delete from one node. `canStay` says
 * whether the node may keep a Pod. In `pod()`, `on` is the Pod's node, `waitsFor` is an unscheduled
 * Pod's target node, and `hour` is its creation time. Rule numbers refer to the exercise's
 * brief.md.
 */
export function testSurplusPods(): void {
  /** Calls `findSurplus` once per array, and returns the surplus Pods' names for each call. */
  const surplusNames = (canStay: boolean, ...lists: Stored<Pod>[][]) =>
    callFindSurplus(lists, canStay).map(sortedNames);
  const [old, young] = [pod('old', { on: 'n1', hour: 1 }), pod('young', { on: 'n1', hour: 2 })];

  it('returns all Pods if none may stay, and keeps a lone Pod otherwise (rules 4 and 6)', () => {
    const pods = podsOn('n1', 'a');
    expect(surplusNames(false, pods), 'canStay is false').toEqual([['a']]);
    expect(surplusNames(true, pods), 'canStay is true').toEqual([[]]);
    expect(surplusNames(false, podsOn('n1', 'a', 'b', 'c')), 'canStay is false').toEqual([
      ['a', 'b', 'c'],
    ]);
  });

  it('returns a finished Pod as surplus (rule 5)', () => {
    const finished = ['Failed', 'Succeeded'].map((phase) => [pod(phase, { on: 'n1', phase })]);
    expect(surplusNames(true, ...finished)).toEqual([['Failed'], ['Succeeded']]);
    expect(surplusNames(true, finished.flat()), 'Both are on the same node').toEqual([
      ['Failed', 'Succeeded'],
    ]);
  });

  it('returns each Pod once if none may stay, whatever its state (rule 4)', () => {
    const pods = [
      pod('failed', { on: 'n1', phase: 'Failed' }),
      pod('waiting', { waitsFor: 'n1' }),
      old,
    ];
    expect(surplusNames(false, pods, [])).toEqual([['failed', 'old', 'waiting'], []]);
  });

  it('keeps an unscheduled Pod if all the others have finished (rules 5 and 6)', () => {
    const waiting = pod('waiting', { waitsFor: 'n1', phase: 'Pending' });
    const finished = [
      pod('a', { on: 'n1', hour: 1, phase: 'Succeeded' }),
      pod('b', { waitsFor: 'n1', phase: 'Failed' }),
    ];
    expect(surplusNames(true, [waiting, ...finished], [])).toEqual([['a', 'b'], []]);
  });

  it('keeps a Pod in any unfinished phase (rule 5)', () => {
    const phases = ['Pending', 'Running', 'Unknown', ''];
    const { status: _, ...withoutStatus } = pod('new', { on: 'n1' });
    const pods = phases.map((phase) => [pod('a', { on: 'n1', phase })]);
    expect(surplusNames(true, ...pods, [withoutStatus]), 'The last one has no status').toEqual([
      [],
      [],
      [],
      [],
      [],
    ]);
  });

  it('keeps the oldest of several Pods (rule 6)', () => {
    expect(
      surplusNames(true, [old, young], [young, old]),
      'With the array in either order',
    ).toEqual([['young'], ['young']]);
    const three = [pod('b', { on: 'n1', hour: 3 }), young, old];
    expect(surplusNames(true, three)).toEqual([['b', 'young']]);
    const pending = pod('pending', { on: 'n1', hour: 0, phase: 'Pending' });
    expect(surplusNames(true, [pending, old]), 'Both have a node').toEqual([['old']]);
    const waiting = [2, 1].map((hour) => pod(`w${hour}`, { waitsFor: 'n1', hour }));
    expect(surplusNames(true, waiting), 'None has a node').toEqual([['w2']]);
  });

  it('keeps the oldest Pod, even if a newer one started first and is ready (rule 6)', () => {
    const started = (pod: Stored<Pod>, hour: number, status: string): Stored<Pod> => {
      const startTime = `2025-01-01T0${hour}:00:00Z`;
      return {
        ...pod,
        status: { ...pod.status, startTime, conditions: [{ type: 'Ready', status }] },
      };
    };
    expect(
      surplusNames(true, [started(old, 4, 'False'), started(young, 3, 'True')]),
      'old started at 04:00 and is not ready. young started at 03:00 and is ready',
    ).toEqual([['young']]);
  });

  it('prefers a scheduled Pod to an older unscheduled one (rule 6)', () => {
    const waiting = pod('waiting', { waitsFor: 'n1', hour: 1, phase: 'Pending' });
    expect(surplusNames(true, [waiting, young], [young, waiting])).toEqual([
      ['waiting'],
      ['waiting'],
    ]);
    const empty = pod('empty', { on: '', hour: 1 });
    expect(surplusNames(true, [empty, young]), 'Its nodeName is empty').toEqual([['empty']]);
  });

  it("doesn't keep a finished Pod, even if it's the oldest (rules 5 and 6)", () => {
    const failed = pod('failed', { on: 'n1', hour: 0, phase: 'Failed' });
    expect(surplusNames(true, [failed, young], [failed, old, young])).toEqual([
      ['failed'],
      ['failed', 'young'],
    ]);
  });

  it('never returns a Pod that is being deleted (rule 7)', () => {
    const terminating = [
      pod('leaving', { on: 'n1', isLeaving: true }),
      pod('failed', { on: 'n1', phase: 'Failed', isLeaving: true }),
    ];
    expect(surplusNames(false, terminating), 'canStay is false').toEqual([[]]);
    expect(surplusNames(true, terminating), 'canStay is true').toEqual([[]]);
  });

  it("doesn't pick a Pod that is being deleted as the one to keep (rule 7)", () => {
    const terminating = pod('leaving', { on: 'n1', hour: 0, isLeaving: true });
    expect(surplusNames(true, [terminating, young], [terminating, old, young])).toEqual([
      [],
      ['young'],
    ]);
  });

  it("doesn't modify the input array (rule 7)", () => {
    const pods = [young, old];
    const [after] = copyBack(findSurplus, pods, true).args as [Pod[]];
    expect(after.map(nameOf), 'The names in the array after the call').toEqual(['young', 'old']);
    expect(after).toEqual(pods);
  });
}
