import type { SchedulerPlugin } from 'course/kit';
import { areHostPortsTaken, noFreePorts } from '#small-cluster';

/** A port of a node belongs to one Pod. Upstream: kubernetes pkg/scheduler/framework/plugins/nodeports/node_ports.go. */
export const nodePorts: SchedulerPlugin = {
  name: 'NodePorts',
  filter: (pod, { pods }) =>
    areHostPortsTaken(pod, pods)
      ? { code: 'Unschedulable', reasons: [noFreePorts] }
      : { code: 'Success', reasons: [] },
};
