import type { Node, Pod } from './kubernetes.ts';

/**
 * A scheduler plugin's verdict on a Pod, or on a Pod and a node. The codes match upstream
 * (kube-scheduler framework, `Code`):
 *
 * - `Success`: the check passed.
 * - `Unschedulable`: the Pod doesn't fit, but evicting Pods might help.
 * - `UnschedulableAndUnresolvable`: the Pod doesn't fit, and evicting Pods wouldn't help.
 * - `Error`: the plugin itself failed.
 * - `Wait`, `Skip` and `Pending`: used by other extension points.
 */
export type StatusCode =
  | 'Success'
  | 'Error'
  | 'Unschedulable'
  | 'UnschedulableAndUnresolvable'
  | 'Wait'
  | 'Skip'
  | 'Pending';

/** A plugin's result. `reasons` is empty on success, and otherwise holds a human-readable explanation. */
export interface Status {
  readonly code: StatusCode;
  readonly reasons: readonly string[];
}

/**
 * A node and its Pods, as the scheduler tracks them in memory. It includes bound and assumed Pods,
 * but not Pods that have finished.
 * Upstream: kube-scheduler framework, NodeInfo.
 */
export interface NodeInfo {
  readonly node: Node;
  readonly pods: readonly Pod[];
}

/** A cluster event that may make room for an unschedulable Pod. Upstream's ClusterEvent has more types. */
export type SchedulingEvent =
  | 'NodeAdd'
  | 'NodeUpdate'
  | 'NodeDelete'
  | 'AssignedPodAdd'
  | 'AssignedPodDelete';

/**
 * A scheduler plugin: a named scheduling rule. `nodeInfos` holds all nodes as they were when the
 * attempt began. Combines upstream's FilterPlugin, ScorePlugin and EnqueueExtensions
 * (kube-scheduler framework, interface.go).
 */
export interface SchedulerPlugin {
  readonly name: string;
  /**
   * Decides whether the Pod may run on this node. Returns Success, Unschedulable or
   * UnschedulableAndUnresolvable, or Error if the plugin itself failed.
   */
  filter?(pod: Pod, nodeInfo: NodeInfo, nodeInfos: readonly NodeInfo[]): Status;
  /** Returns an integer score for each feasible node, in the same order. */
  score?(pod: Pod, feasible: readonly NodeInfo[], nodeInfos: readonly NodeInfo[]): number[];
  /**
   * Scales all the results of `score` to the range 0 to maxNodeScore. Without this method, they
   * must already be in that range.
   */
  normalizeScore?(pod: Pod, scores: readonly number[]): number[];
  /** The weight of its scores. Defaults to 1. */
  readonly weight?: number;
  /** The events that may make a Pod it rejected schedulable. If absent, any event may. */
  readonly events?: readonly SchedulingEvent[];
}

/** Thrown when a plugin fails, so the scheduler can't determine where the Pod may run. */
export class PluginError extends Error {
  override readonly name = 'PluginError';
}

/** The highest score that a plugin may give a node (upstream's MaxNodeScore). The lowest is 0. */
export const maxNodeScore = 100;
