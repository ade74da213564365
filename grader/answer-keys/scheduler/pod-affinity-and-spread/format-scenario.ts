import type {
  LabelSelector,
  LabelSelectorRequirement,
  NodeInfo,
  Pod,
  PodAffinityTerm,
  StringMap,
} from 'course/kit';
import type { Snapshot } from '#exercise/scheduler/pod-affinity-and-spread';

/** Formats the Pod to schedule and the cluster, one node per line, for a failure message. */
export function formatScenario(pod: Pod, { nodeInfos, namespaceLabels }: Snapshot): string {
  const lines = [`new ${formatPod(pod)}`, ...nodeInfos.map((info) => `node ${formatNode(info)}`)];
  if (!lines.some((line) => line.includes('namespace'))) return lines.join('\n');
  return [
    ...lines,
    ...Object.entries(namespaceLabels).map(
      ([name, labels]) => `namespace ${name} (${formatLabels(labels)})`,
    ),
    'Unless noted, a Pod is in the namespace shop.',
  ].join('\n');
}

function formatNode({ node, pods }: NodeInfo): string {
  const texts = pods.map(formatPod);
  const isRepetitive = texts.length > 4 && new Set(texts).size === 1;
  const podList = isRepetitive ? `${texts.length} × ${texts[0]}` : texts.join(' and ') || 'no Pods';
  return `${node.metadata?.name} (${formatLabels(node.metadata?.labels)}): ${podList}`;
}

function formatPod({ metadata, spec }: Pod): string {
  const details = [
    metadata?.namespace === 'shop' ? '' : `in namespace ${metadata?.namespace ?? '""'}`,
    metadata?.deletionTimestamp ? 'being deleted' : '',
    ...requiredTerms(spec?.affinity?.podAffinity).map((term) => `affinity to ${formatTerm(term)}`),
    ...requiredTerms(spec?.affinity?.podAntiAffinity).map(
      (term) => `anti-affinity to ${formatTerm(term)}`,
    ),
    ...(spec?.topologySpreadConstraints ?? []).map((each) =>
      [
        `spread ${formatTerm(each)}`,
        each.whenUnsatisfiable === 'DoNotSchedule' ? '' : each.whenUnsatisfiable,
        `maxSkew ${each.maxSkew}`,
        each.minDomains === undefined ? '' : `minDomains ${each.minDomains}`,
      ]
        .filter(Boolean)
        .join(', '),
    ),
  ].filter(Boolean);
  const name = metadata?.name ? `${metadata.name} ` : '';
  return `Pod ${name}(${[formatLabels(metadata?.labels), ...details].join('; ')})`;
}

function requiredTerms(
  affinity: { requiredDuringSchedulingIgnoredDuringExecution?: PodAffinityTerm[] } = {},
): PodAffinityTerm[] {
  return affinity.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

interface TermLike {
  readonly labelSelector?: LabelSelector;
  readonly topologyKey: string;
  readonly namespaces?: string[];
  readonly namespaceSelector?: LabelSelector;
}

function formatTerm({
  labelSelector,
  topologyKey,
  namespaces,
  namespaceSelector,
}: TermLike): string {
  const listed = namespaces?.length ? ` in namespace ${namespaces.join(' or ')}` : '';
  const selected = namespaceSelector
    ? `${listed && ' or'} in namespaces matching ${formatSelector(namespaceSelector)}`
    : '';
  return `${formatSelector(labelSelector)}${listed}${selected} by ${topologyKey}`;
}

/** Formats a label selector, such as `app=web,tier=back`. */
export function formatSelector(selector: LabelSelector | undefined): string {
  if (!selector) return 'no Pod';
  const pairs = Object.entries(selector.matchLabels ?? {}).map(([key, value]) => `${key}=${value}`);
  const expressions = (selector.matchExpressions ?? []).map(formatRequirement);
  return [...pairs, ...expressions].join(',') || 'all';
}

function formatRequirement({ key, operator, values = [] }: LabelSelectorRequirement): string {
  if (operator === 'Exists') return key;
  if (operator === 'DoesNotExist') return `!${key}`;
  return `${key}${operator === 'In' ? '=' : '!='}${values.join('|')}`;
}

function formatLabels(labels: StringMap = {}): string {
  const pairs = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  return pairs.join(',') || 'no labels';
}
