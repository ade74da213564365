import { msg } from '../../../../text/messages.ts';

/** What each component does for the rest of the cluster. */
export const componentDescriptions: Readonly<Record<string, string>> = {
  start: msg("A first function, before you start on the cluster's components."),
  course: msg('What the components are and which ones talk to each other.'),
  etcd: msg("It stores all of the cluster's state."),
  apiserver: msg('Every other component reads and writes through it.'),
  scheduler: msg('It assigns each new Pod to a node.'),
  controllers: msg('They compare the desired state with the actual state and fix the difference.'),
  kubelet: msg('It starts the Pods on its node and reports their status.'),
  proxy: msg("It routes connections for a Service to that Service's Pods."),
  addons: msg('They add DNS, ingress for browsers, autoscaling, packages and logs.'),
};
