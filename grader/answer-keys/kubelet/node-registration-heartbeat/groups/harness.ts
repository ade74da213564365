import { ApiError } from 'course/kit';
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
