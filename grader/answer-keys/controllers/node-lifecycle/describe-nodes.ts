import type { Node, Stored } from 'course/kit';
import { formatTaints } from './objects.ts';

/**
 * Describes the nodes' readiness and taints, grouping identical nodes on one line:
 * `n1, n3: Ready True`.
 */
export function describeNodes(nodes: readonly Stored<Node>[]): string[] {
  const namesByState = new Map<string, string[]>();
  for (const { metadata, spec, status } of nodes) {
    const ready = status?.conditions?.find(({ type }) => type === 'Ready')?.status;
    const text = [ready ? `Ready ${ready}` : 'no Ready', ...formatTaints(spec?.taints)].join(', ');
    namesByState.set(text, [...(namesByState.get(text) ?? []), metadata.name]);
  }
  return [...namesByState].map(([text, names]) => `${names.join(', ')}: ${text}`);
}
