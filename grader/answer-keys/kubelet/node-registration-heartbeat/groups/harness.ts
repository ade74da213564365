import { ApiError } from 'course/kit';
import { expect } from 'vitest';
import {
  NodeHeartbeat,
  type NodeHeartbeatParts,
} from '#exercise/kubelet/node-registration-heartbeat';
import { World } from '../world.ts';

export const minute = 60_000;

/** The error from an apiserver that can't reach etcd. */
export const etcdDownError = new ApiError({
  code: 500,
  reason: 'InternalError',
  message: 'etcd is down',
});

/** Creates a fake cluster with the learner's NodeHeartbeat. */
export function createWorld(overrides?: Partial<NodeHeartbeatParts>): World {
  return new World(NodeHeartbeat, overrides);
}

type Method = keyof World['heartbeat'];

/** Returns a method's result, or describes the ApiError that escaped, so that it can be compared. */
export function getOutcome(world: World, method: Method): boolean | string {
  try {
    return world.heartbeat[method]();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return `an uncaught ApiError (${error.reason})`;
  }
}

/** Calls a method and checks its result. An uncaught ApiError fails with the same note. */
export function expectResult(world: World, method: Method, expected: boolean, note: string): void {
  expect(getOutcome(world, method), `${note} Compared: the result of ${method}`).toBe(expected);
}

/** Summarizes a call's requests, because the call log has no room for five attempts. */
export function describeRequests({ reads, writes }: ReturnType<World['requests']>): string {
  const count = ({ length }: string[], noun: string) =>
    `${length} ${noun}${length === 1 ? '' : 's'}`;
  return `In the last call, your code sent ${count(reads, 'read')} and ${count(writes, 'write')}.`;
}

/** The endings of failure messages, which say what the expected and received values are. */
export const compared = {
  writes: 'Compared: the write requests that your code sent',
  requests: 'Compared: the requests that your code sent',
  node: 'Compared: the Node in the apiserver',
  labels: "Compared: the Node's labels in the apiserver",
  conditions: "Compared: the status of each of the stored Node's conditions",
  measurements: 'Compared: the number of calls to machine',
  lease: 'Compared: the Lease in the apiserver',
  renewTime: "Compared: the Lease's renewTime in the apiserver",
  renewLease: 'Compared: the result of renewLease',
  syncStatus: 'Compared: the result of syncStatus',
  renewal: "Compared: renewLease's result, and whether the Lease exists",
};
