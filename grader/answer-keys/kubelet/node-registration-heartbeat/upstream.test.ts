import { ApiError, formatTime, type Node, type NodeStatus, parseQuantity } from 'course/kit';
import { describe, expect, it } from 'vitest';
import * as reference from './reference.ts';
import * as cases from './upstream-cases.ts';
import { start, World } from './world.ts';

const { attachAnnotation, NodeHeartbeat, reconciled, statusHasChanged, withCondition } = reference;

describe('the reference solution passes the upstream Kubernetes tests', () => {
  for (const { origin, own, existing, after } of cases.labelCases)
    it(formatTitle(origin), () => {
      const node = (labels: Record<string, string>): Node => ({ metadata: { labels } });
      expect(reconciled(node(existing), node(own))?.metadata?.labels).toEqual(after);
    });

  for (const { origin, own, existing, updates } of cases.attachCases)
    it(formatTitle(origin), () => {
      const node = (value?: string): Node => ({
        metadata: { name: 'n1', ...(value && { annotations: { [attachAnnotation]: value } }) },
      });
      const world = new World(NodeHeartbeat, { node: node(own) }).placeNode(node(existing));
      expect(world.heartbeat.register()).toBe(true);
      expect(world.writes().includes('update nodes')).toBe(updates);
      expect(world.node().metadata.annotations?.[attachAnnotation]).toBe(own);
    });

  for (const { origin, exists, rejectedVerb, requests } of cases.rejectionCases)
    it(formatTitle(origin), () => {
      const world = new World(NodeHeartbeat);
      if (exists) world.placeNode();
      const error = new ApiError({ code: 409, reason: 'Conflict', message: 'conflict' });
      if (rejectedVerb === 'get') world.readErrors.set('nodes', error);
      else world.cluster.fail({ verb: rejectedVerb, resource: 'nodes', error });
      expect(world.heartbeat.register()).toBe(false);
      expect(world.writes().length + world.reads().length).toBe(requests);
    });

  for (const { origin, type, before, status, hasTransition } of cases.conditionCases)
    it(formatTitle(origin), () => {
      const [old, now] = [formatTime(start - 60_000), formatTime(start)];
      const times = { lastHeartbeatTime: old, lastTransitionTime: old };
      const conditions = before ? [{ type, status: before, ...times }] : [];
      const fresh = { type, status, reason: 'R', message: 'm' };
      expect(withCondition(conditions, fresh, start)).toEqual([
        { ...fresh, lastHeartbeatTime: now, lastTransitionTime: hasTransition ? now : old },
      ]);
    });

  const [early, late] = [formatTime(start), formatTime(start + 1000)];
  const ready = { type: 'Ready', status: 'True', lastHeartbeatTime: early };
  const disk = { type: 'DiskPressure', status: 'False', lastTransitionTime: early };
  const modifiedStatuses: NodeStatus[] = [
    { conditions: [disk, { ...ready, lastHeartbeatTime: late }] },
    { conditions: [ready, { ...disk, lastTransitionTime: late }] },
    { conditions: [ready, disk, { ...disk, type: 'PIDPressure' }] },
    { conditions: [ready, disk], phase: 'Running' },
  ];
  for (const [i, { origin, changes }] of cases.changeCases.entries())
    it(formatTitle(origin), () => {
      expect(statusHasChanged({ conditions: [ready, disk] }, modifiedStatuses[i]!)).toBe(changes);
    });

  for (const { origin, errors, renewed } of cases.retryCases)
    it(formatTitle(origin), () => {
      const world = new World(NodeHeartbeat).placeNode();
      world.heartbeat.renewLease();
      world.wait(10);
      for (const [i, error] of errors.entries())
        world.cluster.fail({ verb: 'update', resource: 'leases', nth: i + 1, error });
      expect(world.heartbeat.renewLease()).toBe(renewed);
    });

  it('controller_test.go TestUpdateUsingLatestLease: need to create, node does not exist', () => {
    const world = new World(NodeHeartbeat);
    expect([world.heartbeat.renewLease(), world.hasLease()]).toEqual([false, false]);
  });

  for (const { origin, capacity, reserved, allocatable } of cases.allocatableCases)
    it(formatTitle(origin), () => {
      const amounts = reference.allocatableOf(capacity, { systemReserved: reserved });
      const numbers = Object.entries(amounts).map(([name, text]) => [
        name,
        Number(parseQuantity(text).nano) / 1e9,
      ]);
      expect(Object.fromEntries(numbers)).toEqual(allocatable);
    });
});

function formatTitle([file, test, description]: cases.Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${description}`;
}
