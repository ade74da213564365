import type { Pod, Stored } from 'course/kit';
import { expect, it } from 'vitest';
import { findSurplus } from '#exercise/controllers/daemonset';
import { copyBack } from '#suite';
import { nameOf } from '../describe.ts';
import { expectSurplus } from '../logged-calls.ts';
import { pod, podsOn } from '../objects.ts';

/**
 * Tests `findSurplus`, which picks the DaemonSet Pods to delete from one node. `canStay` says
 * whether the node may keep a Pod. In `pod()`, `on` is the Pod's node, `waitsFor` is an unscheduled
 * Pod's target node, and `hour` is its creation time. Rule numbers refer to the exercise's
 * brief.md.
 */
export function testSurplusPods(): void {
  const [old, young] = [pod('old', { on: 'n1', hour: 1 }), pod('young', { on: 'n1', hour: 2 })];

  it('returns all Pods if none may stay, and keeps a lone Pod otherwise (rules 4 and 6)', () => {
    const pods = podsOn('n1', 'a');
    expectSurplus(false, [pods, ['a'], 'Rule 4']);
    expectSurplus(true, [pods, [], 'Rule 6']);
    expectSurplus(false, [podsOn('n1', 'a', 'b', 'c'), ['a', 'b', 'c'], 'Rule 4']);
  });

  it('returns a finished Pod as surplus (rule 5)', () => {
    const finished = ['Failed', 'Succeeded'].map((phase) => [pod(phase, { on: 'n1', phase })]);
    expectSurplus(true, [finished[0]!, ['Failed']], [finished[1]!, ['Succeeded']]);
    expectSurplus(true, [
      finished.flat(),
      ['Failed', 'Succeeded'],
      'Both Pods have finished, so each is returned once, and none remains for rule 6',
    ]);
  });

  it('returns each Pod once if none may stay, whatever its state (rule 4)', () => {
    const pods = [
      pod('failed', { on: 'n1', phase: 'Failed' }),
      pod('waiting', { waitsFor: 'n1' }),
      old,
    ];
    expectSurplus(false, [pods, ['failed', 'old', 'waiting']], [[], []]);
  });

  it('keeps a Pod in any unfinished phase (rule 5)', () => {
    const phases = ['Pending', 'Running', 'Unknown', ''];
    const { status: _, ...withoutStatus } = pod('new', { on: 'n1' });
    const pods = phases.map((phase) => [pod('a', { on: 'n1', phase })]);
    expectSurplus(true, ...pods.map((each) => [each, []] as const), [
      [withoutStatus],
      [],
      'The Pod has no status',
    ]);
  });

  it('keeps an unscheduled Pod if all the others have finished (rules 5 and 6)', () => {
    const waiting = pod('waiting', { waitsFor: 'n1', phase: 'Pending' });
    const finished = [
      pod('a', { on: 'n1', hour: 1, phase: 'Succeeded' }),
      pod('b', { waitsFor: 'n1', phase: 'Failed' }),
    ];
    expectSurplus(
      true,
      [
        [waiting, ...finished],
        ['a', 'b'],
      ],
      [[], []],
    );
  });

  it('keeps the oldest of several Pods (rule 6)', () => {
    expectSurplus(true, [[old, young], ['young']], [[young, old], ['young']]);
    const three = [pod('b', { on: 'n1', hour: 3 }), young, old];
    expectSurplus(true, [three, ['b', 'young']]);
    const pending = pod('pending', { on: 'n1', hour: 0, phase: 'Pending' });
    expectSurplus(true, [[pending, old], ['old']]);
    const waiting = [2, 1].map((hour) => pod(`w${hour}`, { waitsFor: 'n1', hour }));
    expectSurplus(true, [waiting, ['w2'], 'Neither Pod has a node']);
  });

  it('keeps the oldest Pod, even if a newer one started first and is ready (rule 6)', () => {
    const started = (pod: Stored<Pod>, hour: number, status: string): Stored<Pod> => {
      const startTime = `2025-01-01T0${hour}:00:00Z`;
      return {
        ...pod,
        status: { ...pod.status, startTime, conditions: [{ type: 'Ready', status }] },
      };
    };
    expectSurplus(true, [
      [started(old, 4, 'False'), started(young, 3, 'True')],
      ['young'],
      "Pod old started at 04:00 and isn't ready. Pod young started at 03:00 and is ready",
    ]);
  });

  it('prefers a scheduled Pod to an older unscheduled one (rule 6)', () => {
    const waiting = pod('waiting', { waitsFor: 'n1', hour: 1, phase: 'Pending' });
    expectSurplus(true, [[waiting, young], ['waiting']], [[young, waiting], ['waiting']]);
    const empty = pod('empty', { on: '', hour: 1 });
    expectSurplus(true, [
      [empty, young],
      ['empty'],
      'Pod empty has an empty nodeName, so it has no node',
    ]);
  });

  it("doesn't keep a finished Pod, even if it's the oldest (rules 5 and 6)", () => {
    const failed = pod('failed', { on: 'n1', hour: 0, phase: 'Failed' });
    expectSurplus(
      true,
      [[failed, young], ['failed']],
      [
        [failed, old, young],
        ['failed', 'young'],
      ],
    );
  });

  it('never returns a Pod that is being deleted (rule 7)', () => {
    const terminating = [
      pod('leaving', { on: 'n1', isLeaving: true }),
      pod('failed', { on: 'n1', phase: 'Failed', isLeaving: true }),
    ];
    expectSurplus(false, [terminating, []]);
    expectSurplus(true, [terminating, []]);
  });

  it("doesn't pick a Pod that is being deleted as the one to keep (rule 7)", () => {
    const terminating = pod('leaving', { on: 'n1', hour: 0, isLeaving: true });
    expectSurplus(true, [[terminating, young], []], [[terminating, old, young], ['young']]);
  });

  it("doesn't modify the input array (rule 7)", () => {
    const pods = [young, old];
    const [after] = copyBack(findSurplus, pods, true).args as [Pod[]];
    expect(after.map(nameOf), 'Compared: the names in the array after the call').toEqual([
      'young',
      'old',
    ]);
    expect(after, 'Compared: the array after the call').toEqual(pods);
  });
}
