import type { NodeInfo, Pod, Status, StringMap } from 'course/kit';
import {
  filterPodAffinity,
  filterTopologySpread,
} from '#exercise/scheduler/pod-affinity-and-spread';
import { attachCalls, callAll } from '#suite';
import { formatScenario } from './format-scenario.ts';

const spreadReason = "node(s) didn't match pod topology spread constraints";

/** The statuses that the two filters return, keyed by their names in the brief. */
const statuses = {
  fits: { code: 'Success', reasons: [] },
  breaksAffinity: rejection(
    'UnschedulableAndUnresolvable',
    "node(s) didn't match pod affinity rules",
  ),
  breaksAntiAffinity: rejection('Unschedulable', "node(s) didn't match pod anti-affinity rules"),
  breaksAntiAffinityOfOthers: rejection(
    'Unschedulable',
    "node(s) didn't satisfy existing pods anti-affinity rules",
  ),
  breaksSpread: rejection('Unschedulable', spreadReason),
  lacksSpreadLabel: rejection(
    'UnschedulableAndUnresolvable',
    `${spreadReason} (missing required label)`,
  ),
};

export type StatusName = keyof typeof statuses;
export const fits = 'fits';
export const breaksAffinity = 'breaksAffinity';
export const breaksAntiAffinity = 'breaksAntiAffinity';
export const breaksAntiAffinityOfOthers = 'breaksAntiAffinityOfOthers';
export const breaksSpread = 'breaksSpread';
export const lacksSpreadLabel = 'lacksSpreadLabel';

/** Returns the brief's name for a status, or the value itself if it isn't one of those statuses. */
export function toStatusName(result: unknown): unknown {
  const { code, reasons } = (result ?? {}) as Partial<Status>;
  const match = Object.entries(statuses).find(
    ([, status]) => JSON.stringify(status) === JSON.stringify({ code, reasons }),
  );
  return match?.[0] ?? result;
}

function rejection(code: Status['code'], reason: string): Status {
  return { code, reasons: [reason] };
}

/** Labels by namespace name. */
type NamespaceLabels = Record<string, StringMap>;

/**
 * Runs the learner's `filterPodAffinity` on every node and returns the status names by node name.
 */
export function runAffinityFilter(
  pod: Pod,
  nodes: readonly NodeInfo[],
  namespaces?: NamespaceLabels,
) {
  return runOnEachNode(filterPodAffinity, 'filterPodAffinity', pod, nodes, namespaces);
}

/**
 * Runs the learner's `filterTopologySpread` on every node and returns the status names by node
 * name.
 */
export function runSpreadFilter(pod: Pod, nodes: readonly NodeInfo[]) {
  return runOnEachNode(filterTopologySpread, 'filterTopologySpread', pod, nodes);
}

function runOnEachNode(
  filter: typeof filterPodAffinity,
  name: string,
  pod: Pod,
  nodeInfos: readonly NodeInfo[],
  namespaceLabels: NamespaceLabels = {},
): Record<string, unknown> {
  // The raw arguments would be too long to read, so summarize them.
  const summary = formatScenario(pod, nodeInfos).replace(/^/gm, '  ');
  attachCalls(() => [`${name}(pod, node, snapshot), once for each node\n${summary}`]);
  const snapshot = { nodeInfos, namespaceLabels };
  const results = callAll(
    nodeInfos.map(({ node }) => ({ on: filter, args: [pod, node, snapshot] })),
  );
  return Object.fromEntries(
    results.map((result, i) => [nodeInfos[i]!.node.metadata!.name, toStatusName(result)]),
  );
}
