import type { Node } from 'course/kit';
import { formatTaints } from './objects.ts';

/**
 * Describes the nodes' readiness and taints, grouping identical nodes on one line:
 * `n1, n3: Ready True`.
 */
export function describeNodes(nodes: readonly Node[]): string[] {
  return groupByState(nodes).map(([state, names]) => `${names.join(', ')}: ${state}`);
}

/** Like `describeNodes`, with counts instead of names: `30 nodes: zone a, Ready False`. */
export function countNodes(nodes: readonly Node[]): string[] {
  return groupByState(nodes).map(
    ([state, { length }]) => `${length} ${length === 1 ? 'node' : 'nodes'}: ${state}`,
  );
}

function groupByState(nodes: readonly Node[]): [state: string, names: string[]][] {
  const namesByState = new Map<string, string[]>();
  for (const { metadata: { name = '', labels = {} } = {}, spec, status } of nodes) {
    const ready = status?.conditions?.find(({ type }) => type === 'Ready')?.status;
    const zone = labels['topology.kubernetes.io/zone'];
    const state = [
      zone && `zone ${zone}`,
      labels['node.kubernetes.io/exclude-disruption'] && 'exclude-disruption label',
      ready ? `Ready ${ready}` : 'no Ready',
      ...formatTaints(spec?.taints),
    ]
      .filter(Boolean)
      .join(', ');
    namesByState.set(state, [...(namesByState.get(state) ?? []), name]);
  }
  return [...namesByState];
}
