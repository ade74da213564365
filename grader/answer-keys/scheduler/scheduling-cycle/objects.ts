import type { Node, NodeInfo, Pod, SchedulerPlugin, SchedulingEvent, Status } from 'course/kit';

/** Creates a Pod from a key: `web` in the default namespace, or `dev/web` in another. */
export function pod(key: string, spec: Partial<Pod['spec']> = {}): Pod {
  const [name, namespace = 'default'] = key.split('/').reverse();
  return { metadata: { namespace, name: name! }, spec: { containers: [], ...spec } };
}

/** Returns a Pod's key in the format that `pod` accepts. */
export function shortKey({ metadata }: Pod): string {
  const { namespace, name = '' } = metadata ?? {};
  return namespace === 'default' ? name : `${namespace}/${name}`;
}

export function node(name: string, labels?: Record<string, string>): Node {
  return { metadata: { name, ...(labels && { labels }) } };
}

/** Creates NodeInfos with no Pods. */
export function emptyNodes(...names: string[]): NodeInfo[] {
  return names.map((name) => ({ node: node(name), pods: [] }));
}

/** Returns the names `n1`, `n2` and so on. */
export function nodeNames(length: number): string[] {
  return Array.from({ length }, (_, i) => `n${i + 1}`);
}

export const fits: Status = { code: 'Success', reasons: [] };

/** Creates an Unschedulable status with these reasons. */
export function rejected(...reasons: string[]): Status {
  return { code: 'Unschedulable', reasons };
}

/**
 * Creates a filter plugin that rejects a node once it has `maxPods` Pods. Adding a node or deleting
 * a Pod triggers a retry.
 */
export function podLimitPlugin(maxPods: number): SchedulerPlugin {
  return {
    name: 'Room',
    events: ['NodeAdd', 'AssignedPodDelete'],
    filter: (_pod, { pods }) => (pods.length < maxPods ? fits : rejected('Too many pods')),
  };
}

/** A filter plugin that rejects a node whose `for` label names a different Pod. */
export const labelPlugin: SchedulerPlugin = {
  name: 'Label',
  events: ['NodeAdd', 'NodeUpdate'],
  filter: ({ metadata }, { node: { metadata: nodeMetadata } }) =>
    [undefined, metadata?.name].includes(nodeMetadata?.labels?.for)
      ? fits
      : { code: 'UnschedulableAndUnresolvable', reasons: ['Not for this Pod'] },
};

/** Creates a score plugin with fixed scores by node name. Other nodes score 0. */
export function scorePlugin(name: string, scores: Record<string, number>, weight?: number) {
  return {
    name,
    ...(weight !== undefined && { weight }),
    score: (_pod: Pod, feasible: readonly NodeInfo[]) =>
      feasible.map((each) => scores[each.node.metadata?.name ?? ''] ?? 0),
  } satisfies SchedulerPlugin;
}

/** Creates a plugin that only declares events. */
export function eventPlugin(name: string, ...events: SchedulingEvent[]): SchedulerPlugin {
  return { name, events };
}
