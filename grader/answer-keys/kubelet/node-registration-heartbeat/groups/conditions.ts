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
    expect(withCondition([], fresh, start)).toEqual([after]);
    const other = oldCondition('False', 'DiskPressure');
    expect(withCondition([other], fresh, start)).toEqual([other, after]);
    const similarType = oldCondition('True', 'ReadyForDisks');
    const message = 'ReadyForDisks is a different type from Ready';
    expect(withCondition([similarType], fresh, start), message).toEqual([similarType, after]);
  });

  it('updates only the heartbeat time when the status is unchanged (rule 2)', () => {
    expect(getTimesAfterUpdate(oldCondition(), 'True')).toEqual({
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
        `${before} becomes ${after}`,
      ).toEqual({
        lastHeartbeatTime: now,
        lastTransitionTime: now,
      });
  });

  it('leaves a missing transition time unset while the status is unchanged (rule 2)', () => {
    const { lastTransitionTime: _, ...withoutTransitionTime } = oldCondition();
    expect(getTimesAfterUpdate(withoutTransitionTime, 'True'), 'The same status').toEqual({
      lastHeartbeatTime: now,
      lastTransitionTime: undefined,
    });
    expect(getTimesAfterUpdate(withoutTransitionTime, 'False'), 'A different status').toEqual({
      lastHeartbeatTime: now,
      lastTransitionTime: now,
    });
  });

  it('keeps the condition in its position and leaves the others alone (rule 1)', () => {
    const [first, last] = [oldCondition('True', 'A'), oldCondition('False', 'Z')];
    const after = withCondition([first, oldCondition(), last], newCondition('False'), start + 999);
    expect(after.map(({ type }) => type)).toEqual(['A', 'Ready', 'Z']);
    expect([after[0], after[2]], 'The other conditions').toEqual([first, last]);
    expect(after[1]).toEqual({
      ...newCondition('False'),
      lastHeartbeatTime: now,
      lastTransitionTime: now,
    });
  });

  it("doesn't modify its argument (rule 1)", () => {
    for (const status of ['True', 'False']) {
      const before = [oldCondition('False', 'DiskPressure'), oldCondition()];
      const { args } = copyBack(withCondition, before, newCondition(status), start);
      expect(args[0], 'The input conditions after the call').toEqual(before);
    }
  });
}
