import type { Node, Pod, Stored, Taint } from 'course/kit';

/** The exercise's module. */
export type NodePart = typeof import('#exercise/controllers/node-lifecycle');
export type TaintsPart = typeof import('#exercise/scheduler/taints-tolerations');

/** Returns the status of a node's or a Pod's Ready condition. */
export function getReadyStatus({ status }: Node | Pod): string | undefined {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status;
}

/** Returns the value of a node's zone label. */
export function zoneOf({ metadata }: Node): string {
  return metadata?.labels?.['topology.kubernetes.io/zone'] ?? '';
}

/** Formats a taint without its key's prefix: `unreachable:NoExecute`. */
export function formatTaint({ key, effect }: Taint): string {
  return `${key.replace('node.kubernetes.io/', '')}:${effect}`;
}

export function isTerminating({ metadata }: Stored<Pod>): boolean {
  return metadata.deletionTimestamp !== undefined;
}

/**
 * Groups names that have the same text, in order of first appearance. Returns `[text, names]`
 * pairs.
 */
export function groupByText(
  pairs: readonly (readonly [text: string, name: string])[],
): [string, string[]][] {
  const names = new Map<string, string[]>();
  for (const [text, name] of pairs) names.set(text, [...(names.get(text) ?? []), name]);
  return [...names];
}
