import type { Node, Pod } from './kubernetes.ts';

/**
 * A scheduler plugin's verdict on a Pod, or on a Pod and a node. The codes match upstream (kube-scheduler framework,
 * `Code`). Evicting Pods might help with `Unschedulable`, but not with `UnschedulableAndUnresolvable`. `Error` means that
 * the plugin itself failed. `Wait`, `Skip` and `Pending` belong to other extension points.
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
 * A node and its Pods, as the scheduler tracks them in memory. It includes bound and assumed Pods, but not Pods that have
 * finished.
 * Upstream: kube-scheduler framework, NodeInfo.
 */
export interface NodeInfo {
  readonly node: Node;
  readonly pods: readonly Pod[];
}

/** A cluster event that may make room for an unschedulable Pod. Upstream's ClusterEvent has more types. */
export type SchedulingEvent =
  'NodeAdd' | 'NodeUpdate' | 'NodeDelete' | 'AssignedPodAdd' | 'AssignedPodDelete';

/**
 * A scheduler plugin: a named scheduling rule. `nodeInfos` holds all nodes as they were when the attempt began. Combines
 * upstream's FilterPlugin, ScorePlugin and EnqueueExtensions (kube-scheduler framework, interface.go).
 */
export interface SchedulerPlugin {
  readonly name: string;
  /**
   * Returns whether the Pod fits the node (Success, Unschedulable or UnschedulableAndUnresolvable), or Error if the plugin
   * failed.
   */
  filter?(pod: Pod, nodeInfo: NodeInfo, nodeInfos: readonly NodeInfo[]): Status;
  /** Returns an integer score for each feasible node, in the same order. */
  score?(pod: Pod, feasible: readonly NodeInfo[], nodeInfos: readonly NodeInfo[]): number[];
  /** Scales the results of `score` to between 0 and maxNodeScore. Without it, they must already be in range. */
  normalizeScore?(pod: Pod, scores: readonly number[]): number[];
  /** The weight of its scores. Defaults to 1. */
  readonly weight?: number;
  /** The events that may reverse its rejection. If absent, any event may. */
  readonly events?: readonly SchedulingEvent[];
}

/** Thrown when a plugin fails, so the Pod can't be placed. */
export class PluginError extends Error {
  override readonly name = 'PluginError';
}

/** The highest score that a plugin may give a node (upstream's MaxNodeScore). The lowest is 0. */
export const maxNodeScore = 100;
