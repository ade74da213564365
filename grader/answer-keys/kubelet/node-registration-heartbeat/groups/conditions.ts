import { formatTime, type NodeCondition } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { withCondition } from '#exercise/kubelet/node-registration-heartbeat';
import { copyBack } from '#suite';
import { start } from '../world.ts';
import { minute } from './set-up.ts';

/** The group of this part. */
export function conditionsGroup(): void {
  describe('Conditions', conditionsTests);
}

function conditionsTests(): void {
  const early = formatTime(start - 10 * minute);
  const now = formatTime(start);
  const makeOld = (status = 'True', type = 'Ready'): NodeCondition => ({
    type,
    status,
    reason: 'Old',
    message: 'old',
    lastHeartbeatTime: early,
    lastTransitionTime: early,
  });
  const makeFresh = (status: string) => ({ type: 'Ready', status, reason: 'New', message: 'new' });
  /** The two times of Ready after it was told again. */
  const findTimes = (before: NodeCondition, status: string) => {
    const [after] = withCondition([before], makeFresh(status), start);
    return {
      lastHeartbeatTime: after?.lastHeartbeatTime,
      lastTransitionTime: after?.lastTransitionTime,
    };
  };

  it('appends a new condition (rules 1 and 2)', () => {
    const fresh = makeFresh('True');
    const after = { ...fresh, lastHeartbeatTime: now, lastTransitionTime: now };
    expect(withCondition([], fresh, start)).toEqual([after]);
    const other = makeOld('False', 'DiskPressure');
    expect(withCondition([other], fresh, start)).toEqual([other, after]);
    const alike = makeOld('True', 'ReadyForDisks');
    const message = 'ReadyForDisks is a different type from Ready';
    expect(withCondition([alike], fresh, start), message).toEqual([alike, after]);
  });

  it('updates only the heartbeat time when the status is unchanged (rule 2)', () => {
    expect(findTimes(makeOld(), 'True')).toEqual({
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
      expect(findTimes(makeOld(before), after), `${before} becomes ${after}`).toEqual({
        lastHeartbeatTime: now,
        lastTransitionTime: now,
      });
  });

  it('leaves a missing transition time unset while the status is unchanged (rule 2)', () => {
    const { lastTransitionTime: _, ...timeless } = makeOld();
    expect(findTimes(timeless, 'True'), 'The same status').toEqual({
      lastHeartbeatTime: now,
      lastTransitionTime: undefined,
    });
    expect(findTimes(timeless, 'False'), 'A different status').toEqual({
      lastHeartbeatTime: now,
      lastTransitionTime: now,
    });
  });

  it('keeps the condition in its position and leaves the others alone (rule 1)', () => {
    const [first, last] = [makeOld('True', 'A'), makeOld('False', 'Z')];
    const after = withCondition([first, makeOld(), last], makeFresh('False'), start + 999);
    expect(after.map(({ type }) => type)).toEqual(['A', 'Ready', 'Z']);
    expect([after[0], after[2]], 'The other conditions').toEqual([first, last]);
    expect(after[1]).toEqual({
      ...makeFresh('False'),
      lastHeartbeatTime: now,
      lastTransitionTime: now,
    });
  });

  it("doesn't modify its argument (rule 1)", () => {
    for (const status of ['True', 'False']) {
      const before = [makeOld('False', 'DiskPressure'), makeOld()];
      const { args } = copyBack(withCondition, before, makeFresh(status), start);
      expect(args[0], 'The input conditions after the call').toEqual(before);
    }
  });
}
