import { keyOf, type Pod, quantityMilliValue, quantityValue } from 'course/kit';
import { getPodRequest } from '#kubernetes-logic';
import { withEffectiveRequests } from './effective-requests.ts';
import type { NodeResult } from './score-sheet.ts';

/** Upstream's limit for an Event's note. */
const maxMessageChars = 1024;
const maxListedNodes = 5;
const bytesPerMi = 2 ** 20;

const toNumber = { cpu: quantityMilliValue, memory: quantityValue };
type Resource = keyof typeof toNumber;

/**
 * Lists the numbers behind a scheduling attempt, starting with the chosen node. The scores and
 * rejections are the plugins'. The amounts are counted here, so that a plugin's mistake stands out.
 */
export function describePlacement(pod: Pod, results: readonly NodeResult[], chosen = ''): string {
  const isChosen = ({ info }: NodeResult) => Number(keyOf(info.node) === chosen);
  const sorted = results.toSorted(
    (a, b) => isChosen(b) - isChosen(a) || (b.total ?? -1) - (a.total ?? -1),
  );
  const request = formatAmounts(sumRequests([pod], 'cpu'), sumRequests([pod], 'memory'));
  const sentences = sorted.slice(0, maxListedNodes).map((result) => describeNode(pod, result));
  for (; ; sentences.pop()) {
    const omitted = results.length - sentences.length;
    const rest = omitted > 0 ? [`Nodes not shown: ${omitted}.`] : [];
    const message = [`The Pod requests ${request}.`, ...sentences, ...rest].join(' ');
    if (message.length <= maxMessageChars || sentences.length === 0) return message;
  }
}

function describeNode(pod: Pod, result: NodeResult): string {
  const { node, pods } = result.info;
  const { cpu = '0', memory = '0' } = node.status?.allocatable ?? {};
  const others = pods.filter((each) => keyOf(each) !== keyOf(pod));
  const left = formatAmounts(
    toNumber.cpu(cpu) - sumRequests(others, 'cpu'),
    toNumber.memory(memory) - sumRequests(others, 'memory'),
  );
  return `${keyOf(node)} had ${left} left: ${describeVerdict(result)}.`;
}

function describeVerdict({ rejectedBy, total, scores }: NodeResult): string {
  if (rejectedBy) return `rejected by ${rejectedBy}`;
  if (total === undefined) return 'fits';
  const terms = [...scores]
    .filter(([plugin, score]) => score !== 0 || plugin === 'NodeResourcesFit')
    .map(([plugin, score]) => `${plugin} ${score}`);
  return `score ${total} (${terms.join(' + ')})`;
}

function sumRequests(pods: readonly Pod[], resource: Resource): number {
  const requestOf = (pod: Pod) =>
    getPodRequest(withEffectiveRequests(pod), resource) +
    toNumber[resource](pod.spec?.overhead?.[resource] ?? '0');
  return pods.reduce((sum, pod) => sum + requestOf(pod), 0);
}

/** Doesn't round, because a Pod may miss by a single byte. */
function formatAmounts(millicores: number, bytes: number): string {
  const memory = bytes % bytesPerMi === 0 ? `${bytes / bytesPerMi}Mi` : `${bytes} bytes of`;
  return `${millicores}m CPU and ${memory} memory`;
}
