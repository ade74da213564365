import type { Pod, Stored, Taint } from 'course/kit';
import type { DaemonNode } from '#exercise/controllers/daemonset';

/** Shorthand for the Pod fields that these tests care about. */
export interface PodOptions {
  /** The node that the Pod is bound to. */
  readonly on?: string;
  /** The target node of a Pod that hasn't been scheduled yet. */
  readonly waitsFor?: string;
  /** The hour of its `creationTimestamp`. Defaults to 5. */
  readonly hour?: number;
  readonly phase?: string;
  /** Whether the Pod is terminating. */
  readonly isLeaving?: boolean;
}

/** Builds a Pod, which is Running by default. */
export function pod(name: string, options: PodOptions = {}): Stored<Pod> {
  const { on, waitsFor, hour = 5, phase = 'Running', isLeaving } = options;
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: [waitsFor ?? ''] }];
  const required = { nodeSelectorTerms: [{ matchFields }] };
  const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: required };
  return {
    metadata: {
      name,
      namespace: 'default',
      uid: `u-${name}`,
      resourceVersion: '1',
      creationTimestamp: `2025-01-01T0${hour}:00:00Z`,
      ...(isLeaving && { deletionTimestamp: '2025-01-01T09:00:00Z' }),
    },
    spec: {
      containers: [],
      ...(on !== undefined && { nodeName: on }),
      ...(waitsFor !== undefined && { affinity: { nodeAffinity } }),
    },
    status: { phase },
  };
}

/** Builds a running Pod on `node` for each name. */
export function podsOn(node: string, ...names: string[]): Stored<Pod>[] {
  return names.map((name) => pod(name, { on: node }));
}

/** Builds a node that matches the node selector, with an untolerated taint for each effect. */
export function node(name: string, ...effects: string[]): DaemonNode {
  return { name, isChosen: true, taints: effects.map(taint) };
}

/** Builds a node that doesn't match the node selector. */
export function unselectedNode(name: string, ...effects: string[]): DaemonNode {
  return { ...node(name, ...effects), isChosen: false };
}

function taint(effect: string): Taint {
  return { key: 'team', value: 'db', effect };
}

/** Returns the Pods' names in alphabetical order. */
export function sortedNames(pods: readonly Pod[]): string[] {
  return pods.map(({ metadata }) => metadata?.name ?? '').sort();
}
