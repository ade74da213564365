import { formatTime, type NodeCondition } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { withCondition } from '#exercise/kubelet/node-registration-heartbeat';
import { copyBack } from '#suite';
import { start } from '../world.ts';
import { minute } from './harness.ts';

/** Tests `withCondition`, which adds or updates one of a Node's conditions. */
export function testConditions(): void {
  describe('Conditions', defineTests);
}

function defineTests(): void {
  const early = formatTime(start - 10 * minute);
  const now = formatTime(start);
  const times = `It is now ${now}. Compared: the timestamps of the returned condition`;
  const oldCondition = (status = 'True', type = 'Ready'): NodeCondition => ({
    type,
    status,
    reason: 'Old',
    message: 'old',
    lastHeartbeatTime: early,
    lastTransitionTime: early,
  });
  const newCondition = (status: string) => ({
    type: 'Ready',
    status,
    reason: 'New',
    message: 'new',
  });
  /** Reports Ready again with `status`, and returns its heartbeat and transition times. */
  const getTimesAfterUpdate = (before: NodeCondition, status: string) => {
    const [after] = withCondition([before], newCondition(status), start);
    return {
      lastHeartbeatTime: after?.lastHeartbeatTime,
      lastTransitionTime: after?.lastTransitionTime,
    };
  };

  it('appends a new condition (rules 1 and 2)', () => {
    const fresh = newCondition('True');
    const after = { ...fresh, lastHeartbeatTime: now, lastTransitionTime: now };
    const added = withCondition([], fresh, start);
    expect(
      added,
      `Rule ${added?.length === 1 ? 2 : 1}: The list is empty, so Ready is new. It is now ${now}. Compared: the result of withCondition`,
    ).toEqual([after]);
    const other = oldCondition('False', 'DiskPressure');
    expect(
      withCondition([other], fresh, start),
      'Rule 1: The list has only DiskPressure, so Ready is new.',
    ).toEqual([other, after]);
    const similarType = oldCondition('True', 'ReadyForDisks');
    const message = 'Rule 1: ReadyForDisks is a different type from Ready.';
    expect(withCondition([similarType], fresh, start), message).toEqual([similarType, after]);
  });

  it('updates only the heartbeat time when the status is unchanged (rule 2)', () => {
    expect(
      getTimesAfterUpdate(oldCondition(), 'True'),
      `The status stays True, but the reason and message change. ${times}`,
    ).toEqual({
      lastHeartbeatTime: now,
      lastTransitionTime: early,
    });
  });

  it('updates the transition time when the status changes (rule 2)', () => {
    for (const [before, after] of [
      ['False', 'True'],
      ['Unknown', 'True'],
      ['Unknown', 'False'],
    ] as const)
      expect(
        getTimesAfterUpdate(oldCondition(before), after),
        `The status changes from ${before} to ${after}. ${times}`,
      ).toEqual({
        lastHeartbeatTime: now,
        lastTransitionTime: now,
      });
  });

  it('leaves a missing transition time unset while the status is unchanged (rule 2)', () => {
    const { lastTransitionTime: _, ...withoutTransitionTime } = oldCondition();
    expect(
      getTimesAfterUpdate(withoutTransitionTime, 'True'),
      `The old condition has no lastTransitionTime, and its status stays True. ${times}`,
    ).toEqual({
      lastHeartbeatTime: now,
      lastTransitionTime: undefined,
    });
    expect(
      getTimesAfterUpdate(withoutTransitionTime, 'False'),
      `The status changes from True to False. ${times}`,
    ).toEqual({
      lastHeartbeatTime: now,
      lastTransitionTime: now,
    });
  });

  it('keeps the condition in its position and leaves the others alone (rule 1)', () => {
    const [first, last] = [oldCondition('True', 'A'), oldCondition('False', 'Z')];
    const after = withCondition([first, oldCondition(), last], newCondition('False'), start + 999);
    expect(
      after.map(({ type }) => type),
      'Ready was the second of three conditions. Compared: the types of the returned conditions',
    ).toEqual(['A', 'Ready', 'Z']);
    expect(
      [after[0], after[2]],
      'Only Ready is updated. Compared: the returned conditions A and Z',
    ).toEqual([first, last]);
    expect(
      after[1],
      `Rules 1 and 2: The position is right. At ${now}, the fresh Ready (False, reason New) replaces the old one (True, reason Old). Compared: the returned Ready condition`,
    ).toEqual({
      ...newCondition('False'),
      lastHeartbeatTime: now,
      lastTransitionTime: now,
    });
  });

  it("doesn't modify its argument (rule 1)", () => {
    for (const status of ['True', 'False']) {
      const before = [oldCondition('False', 'DiskPressure'), oldCondition()];
      const { args } = copyBack(withCondition, before, newCondition(status), start);
      expect(args[0], 'Compared: the conditions argument after the call').toEqual(before);
    }
  });
}
