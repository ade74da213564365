import type { NodeInfo, Pod, Status, StringMap } from 'course/kit';
import { expect } from 'vitest';
import {
  filterPodAffinity,
  filterTopologySpread,
} from '#exercise/scheduler/pod-affinity-and-spread';
import { attachCalls, callAll } from '#suite';
import { formatScenario } from './format-scenario.ts';
import { type Model, modelAffinity, modelSpread } from './model.ts';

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

/** The learner's status for one node. `explain` returns the reason for the right status. */
interface NodeResult {
  readonly name: string;
  readonly status: unknown;
  readonly explain: () => string;
}

/** Fails on the first node whose status isn't the one in `expected`, which is keyed by node name. */
export function expectStatuses(
  results: readonly NodeResult[],
  expected: Record<string, unknown>,
  note?: string,
): void {
  for (const { name, status, explain } of results) {
    if (status === expected[name]) continue;
    const parts = [note && `${note}.`, explain(), `Compared: the status returned for node ${name}`];
    expect(status, parts.filter(Boolean).join(' ')).toEqual(expected[name]);
  }
}

/** Runs the learner's `filterPodAffinity` on every node. */
export function runAffinityFilter(
  pod: Pod,
  nodes: readonly NodeInfo[],
  namespaces?: NamespaceLabels,
): NodeResult[] {
  return runOnEachNode(
    filterPodAffinity,
    'filterPodAffinity',
    modelAffinity,
    pod,
    nodes,
    namespaces,
  );
}

/** Runs the learner's `filterTopologySpread` on every node. */
export function runSpreadFilter(pod: Pod, nodes: readonly NodeInfo[]): NodeResult[] {
  return runOnEachNode(filterTopologySpread, 'filterTopologySpread', modelSpread, pod, nodes);
}

function runOnEachNode(
  filter: typeof filterPodAffinity,
  name: string,
  model: Model,
  pod: Pod,
  nodeInfos: readonly NodeInfo[],
  namespaceLabels: NamespaceLabels = {},
): NodeResult[] {
  const snapshot = { nodeInfos, namespaceLabels };
  // The raw arguments would be too long to read, so summarize them.
  attachCalls(() => [
    `${name}(pod, node, snapshot), once for each node\n${formatScenario(pod, snapshot).replace(/^/gm, '  ')}`,
  ]);
  const results = callAll(
    nodeInfos.map(({ node }) => ({ on: filter, args: [pod, node, snapshot] })),
  );
  return nodeInfos.map((info, i) => ({
    name: info.node.metadata!.name!,
    status: toStatusName(results[i]),
    explain: () => model(pod, info, snapshot).reason,
  }));
}
