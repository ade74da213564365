import type { NodeInfo, Pod, Status, StringMap } from 'course/kit';
import {
  filterPodAffinity,
  filterTopologySpread,
} from '#exercise/scheduler/pod-affinity-and-spread';
import { attachCalls, callAll } from '#suite';
import { tellScene } from './scene.ts';

const spreadReason = "node(s) didn't match pod topology spread constraints";

/** The answers of both filters, by their names in the brief. */
const statuses = {
  fits: { code: 'Success', reasons: [] },
  breaksAffinity: refuse('UnschedulableAndUnresolvable', "node(s) didn't match pod affinity rules"),
  breaksAntiAffinity: refuse('Unschedulable', "node(s) didn't match pod anti-affinity rules"),
  breaksAntiAffinityOfOthers: refuse(
    'Unschedulable',
    "node(s) didn't satisfy existing pods anti-affinity rules",
  ),
  breaksSpread: refuse('Unschedulable', spreadReason),
  lacksSpreadLabel: refuse(
    'UnschedulableAndUnresolvable',
    `${spreadReason} (missing required label)`,
  ),
};

export type Answer = keyof typeof statuses;
export const fits = 'fits';
export const breaksAffinity = 'breaksAffinity';
export const breaksAntiAffinity = 'breaksAntiAffinity';
export const breaksAntiAffinityOfOthers = 'breaksAntiAffinityOfOthers';
export const breaksSpread = 'breaksSpread';
export const lacksSpreadLabel = 'lacksSpreadLabel';

/** The name of an answer. One that the brief does not know stays as it is. */
export function nameAnswer(answer: unknown): unknown {
  const { code, reasons } = (answer ?? {}) as Partial<Status>;
  const known = Object.entries(statuses).find(
    ([, status]) => JSON.stringify(status) === JSON.stringify({ code, reasons }),
  );
  return known?.[0] ?? answer;
}

function refuse(code: Status['code'], reason: string): Status {
  return { code, reasons: [reason] };
}

/** The labels of the namespaces. */
type Namespaces = Record<string, StringMap>;

/** What `filterPodAffinity` answers for a Pod on each of the nodes, by their names. */
export function askAffinity(pod: Pod, nodes: readonly NodeInfo[], namespaces?: Namespaces) {
  return askEach(filterPodAffinity, 'filterPodAffinity', pod, nodes, namespaces);
}

/** What `filterTopologySpread` answers for a Pod on each of the nodes, by their names. */
export function askSpread(pod: Pod, nodes: readonly NodeInfo[]) {
  return askEach(filterTopologySpread, 'filterTopologySpread', pod, nodes);
}

function askEach(
  filter: typeof filterPodAffinity,
  name: string,
  pod: Pod,
  nodeInfos: readonly NodeInfo[],
  namespaceLabels: Namespaces = {},
): Record<string, unknown> {
  // The calls with all their arguments are too long to be read.
  const scene = tellScene(pod, nodeInfos).replace(/^/gm, '  ');
  attachCalls(() => [`${name}(pod, node, snapshot), once for each node\n${scene}`]);
  const snapshot = { nodeInfos, namespaceLabels };
  const answers = callAll(
    nodeInfos.map(({ node }) => ({ on: filter, args: [pod, node, snapshot] })),
  );
  return Object.fromEntries(
    answers.map((answer, i) => [nodeInfos[i]!.node.metadata!.name, nameAnswer(answer)]),
  );
}
