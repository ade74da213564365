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
    expect(hasChanged([ready], [{ ...ready, status: 'False' }]), 'A different status').toBe(true);
    expect(hasChanged([ready], [ready]), 'The same status').toBe(false);
  });

  it('ignores a later heartbeat time (rule 5)', () => {
    expect(hasChanged([ready], [{ ...ready, lastHeartbeatTime: later }])).toBe(false);
  });

  it('ignores the order of the conditions (rule 5)', () => {
    expect(hasChanged([ready, disk], [disk, ready])).toBe(false);
  });

  it('detects a change in any other field of a condition (rule 5)', () => {
    const others = {
      reason: 'X',
      message: 'x',
      lastTransitionTime: later,
      type: 'DiskPressure',
    };
    for (const [field, value] of Object.entries(others))
      expect(hasChanged([ready], [{ ...ready, [field]: value }]), `A different ${field}`).toBe(
        true,
      );
  });

  it('detects an added or removed condition (rule 5)', () => {
    expect([hasChanged([ready], [ready, disk]), hasChanged([ready, disk], [ready])]).toEqual([
      true,
      true,
    ]);
    const theirs = { ...ready, type: 'NetworkUnavailable' };
    expect(hasChanged([ready], [ready, theirs]), "Another client's condition").toBe(true);
    const withReady = { conditions: [ready] };
    expect([statusHasChanged({}, withReady), statusHasChanged(withReady, {})]).toEqual([
      true,
      true,
    ]);
  });

  it('detects a change in any field outside the conditions (rule 5)', () => {
    const before = { capacity: { cpu: '2' }, conditions: [ready] };
    const hasChangedWith = (fields: NodeStatus) =>
      statusHasChanged(before, { ...before, ...fields });
    expect(hasChangedWith({ capacity: { cpu: '3' } }), 'A different capacity').toBe(true);
    expect(hasChangedWith({ phase: 'x' }), 'A phase').toBe(true);
    const addresses = [{ type: 'InternalIP', address: '10.0.0.1' }];
    expect(hasChangedWith({ addresses }), 'An address').toBe(true);
    expect(hasChangedWith({ images: [{ names: ['web'] }] }), 'An image').toBe(true);
    const otherFields: object = { volumesInUse: ['disk'], nodeInfo: { osImage: 'Linux' } };
    for (const [field, value] of Object.entries(otherFields))
      expect(hasChangedWith({ [field]: value }), `The field ${field}`).toBe(true);
  });

  it('treats empty and missing as equal, but no previous status as a change (rule 5)', () => {
    const before = { capacity: { cpu: '2' }, conditions: [ready] };
    expect(statusHasChanged(before, { ...before, images: [], allocatable: {} })).toBe(false);
    expect(
      statusHasChanged({}, { conditions: [] }),
      'Missing conditions versus an empty array',
    ).toBe(false);
    expect(statusHasChanged(undefined, {}), 'No previous status').toBe(true);
  });

  it("doesn't modify its arguments (rule 5)", () => {
    const [before, after] = [{ conditions: [ready, disk] }, { conditions: [ready, disk, ready] }];
    const { args } = copyBack(statusHasChanged, before, after);
    expect(args, 'The two statuses after the call').toEqual([before, after]);
  });
}
