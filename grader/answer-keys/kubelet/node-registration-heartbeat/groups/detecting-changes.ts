import { formatTime, type NodeCondition, type NodeStatus } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { statusHasChanged } from '#exercise/kubelet/node-registration-heartbeat';
import { copyBack } from '#suite';
import { start } from '../world.ts';
import { minute } from './harness.ts';

/** Tests `statusHasChanged`. */
export function testDetectingChanges(): void {
  describe('Detecting changes', defineTests);
}

function defineTests(): void {
  const ready: NodeCondition = {
    type: 'Ready',
    status: 'True',
    reason: 'R',
    message: 'm',
    lastHeartbeatTime: formatTime(start),
    lastTransitionTime: formatTime(start),
  };
  const disk = { ...ready, type: 'DiskPressure' };
  const later = formatTime(start + minute);
  const hasChanged = (before: NodeCondition[], after: NodeCondition[]) =>
    statusHasChanged({ conditions: before }, { conditions: after });

  it("reports a change only when a condition's status differs (rule 5)", () => {
    expect(
      hasChanged([ready], [{ ...ready, status: 'False' }]),
      'Ready changes from True to False.',
    ).toBe(true);
    expect(hasChanged([ready], [ready]), 'The two statuses are equal.').toBe(false);
  });

  it('ignores a later heartbeat time (rule 5)', () => {
    expect(
      hasChanged([ready], [{ ...ready, lastHeartbeatTime: later }]),
      'Only lastHeartbeatTime differs.',
    ).toBe(false);
  });

  it('ignores the order of the conditions (rule 5)', () => {
    expect(
      hasChanged([ready, disk], [disk, ready]),
      'Only the order of the two conditions differs.',
    ).toBe(false);
  });

  it('detects a change in any other field of a condition (rule 5)', () => {
    const others = {
      reason: 'X',
      message: 'x',
      lastTransitionTime: later,
      type: 'DiskPressure',
    };
    for (const [field, value] of Object.entries(others))
      expect(
        hasChanged([ready], [{ ...ready, [field]: value }]),
        `Only the condition's ${field} differs.`,
      ).toBe(true);
  });

  it('detects an added or removed condition (rule 5)', () => {
    expect(hasChanged([ready], [ready, disk]), 'DiskPressure was added.').toBe(true);
    expect(hasChanged([ready, disk], [ready]), 'DiskPressure was removed.').toBe(true);
    const theirs = { ...ready, type: 'NetworkUnavailable' };
    expect(hasChanged([ready], [ready, theirs]), 'NetworkUnavailable was added.').toBe(true);
    const withReady = { conditions: [ready] };
    expect(statusHasChanged({}, withReady), 'The first condition was added.').toBe(true);
    expect(statusHasChanged(withReady, {}), 'The only condition was removed.').toBe(true);
  });

  it('detects a change in any field outside the conditions (rule 5)', () => {
    const before = { capacity: { cpu: '2' }, conditions: [ready] };
    const hasChangedWith = (fields: NodeStatus) =>
      statusHasChanged(before, { ...before, ...fields });
    expect(
      hasChangedWith({ capacity: { cpu: '3' } }),
      'Only capacity differs: its cpu changes from "2" to "3".',
    ).toBe(true);
    expect(hasChangedWith({ phase: 'x' }), 'Only phase differs.').toBe(true);
    const addresses = [{ type: 'InternalIP', address: '10.0.0.1' }];
    expect(hasChangedWith({ addresses }), 'Only addresses differs.').toBe(true);
    expect(hasChangedWith({ images: [{ names: ['web'] }] }), 'Only images differs.').toBe(true);
    const otherFields: object = { volumesInUse: ['disk'], nodeInfo: { osImage: 'Linux' } };
    for (const [field, value] of Object.entries(otherFields))
      expect(hasChangedWith({ [field]: value }), `Only ${field} differs.`).toBe(true);
  });

  it('treats empty and missing as equal, but no previous status as a change (rule 5)', () => {
    const before = { capacity: { cpu: '2' }, conditions: [ready] };
    expect(
      statusHasChanged(before, { ...before, images: [], allocatable: {} }),
      'The new status only adds two empty fields.',
    ).toBe(false);
    expect(
      statusHasChanged({}, { conditions: [] }),
      'The conditions were missing, and are now empty.',
    ).toBe(false);
    expect(statusHasChanged(undefined, {}), 'There is no previous status.').toBe(true);
  });

  it("doesn't modify its arguments (rule 5)", () => {
    const [before, after] = [{ conditions: [ready, disk] }, { conditions: [ready, disk, ready] }];
    const { args } = copyBack(statusHasChanged, before, after);
    expect(args, 'Compared: the two arguments after the call').toEqual([before, after]);
  });
}
