import type { Node, Pod, Stored } from 'course/kit';
import { joinWithAnd, plural, t } from '#simulation';
import type { Write } from '#small-cluster';
import { formatTaint, getReadyStatus, groupByText } from './parts.ts';

/** Describes the controllers' writes. Nodes with the same change share one sentence. */
export function describeWrites(writes: readonly Write[]): string[] {
  const nodes = writes
    .filter(({ resource }) => resource === 'nodes')
    .map(({ before, after }) => [before as Node, after as Stored<Node>] as const);
  const evicted = writes.filter(({ resource, verb }) => resource === 'pods' && verb === 'delete');
  return [
    ...groupByText(nodes.flatMap(([before, after]) => readyChange(before, after))).map(
      ([ready, names]) =>
        t('The controller sets Ready to {ready} on {nodes}.', { ready, nodes: joinWithAnd(names) }),
    ),
    ...groupByText(nodes.flatMap(([before, after]) => taintChanges(before, after))).map(
      ([change, names]) => describeTaintChange(change, names),
    ),
    ...describeNotReadyPods(writes),
    ...evicted.map(({ before }) => {
      const { metadata, spec } = before as Stored<Pod>;
      return t('{pod} is evicted from {node}.', { pod: metadata.name, node: spec?.nodeName ?? '' });
    }),
  ];
}

function readyChange(before: Node, after: Stored<Node>): [string, string][] {
  const ready = getReadyStatus(after) ?? 'none';
  return getReadyStatus(before) === ready ? [] : [[ready, after.metadata.name]];
}

/** Returns pairs of a change, such as `gets unreachable:NoExecute`, and the node's name. */
function taintChanges(before: Node, after: Stored<Node>): [string, string][] {
  const [oldTaints, newTaints] = [before, after].map(({ spec }) =>
    (spec?.taints ?? []).map(formatTaint),
  );
  const added = newTaints!
    .filter((taint) => !oldTaints!.includes(taint))
    .map((taint) => `gets ${taint}`);
  const removed = oldTaints!
    .filter((taint) => !newTaints!.includes(taint))
    .map((taint) => `loses ${taint}`);
  return [...added, ...removed].map((change) => [change, after.metadata.name]);
}

function describeTaintChange(change: string, names: readonly string[]): string {
  const [verb, taint] = change.split(' ') as [string, string];
  const values = { nodes: joinWithAnd(names), taint };
  return verb === 'gets'
    ? plural(
        '{nodes} gets the taint {taint}.',
        '{nodes} get the taint {taint}.',
        names.length,
        values,
      )
    : plural(
        '{nodes} loses the taint {taint}.',
        '{nodes} lose the taint {taint}.',
        names.length,
        values,
      );
}

/** Describes the Pods that were marked not ready, one sentence per node. */
function describeNotReadyPods(writes: readonly Write[]): string[] {
  const marked = writes
    .filter(({ resource, verb }) => resource === 'pods' && verb === 'updateStatus')
    .map(({ after }) => after as Stored<Pod>);
  return groupByText(
    marked.map(({ metadata, spec }) => [spec?.nodeName ?? '', metadata.name] as const),
  ).map(([node, names]) =>
    plural(
      'On {node}, {pods} is marked not ready, so Services stop sending traffic there.',
      'On {node}, {pods} are marked not ready, so Services stop sending traffic there.',
      names.length,
      { node, pods: joinWithAnd(names) },
    ),
  );
}
