import type {
  LabelSelector,
  LabelSelectorRequirement,
  NodeInfo,
  Pod,
  PodAffinityTerm,
  StringMap,
} from 'course/kit';

/** A Pod to be placed and a cluster, one node a line. */
export function tellScene(pod: Pod, nodeInfos: readonly NodeInfo[]): string {
  return [`pod: ${podText(pod)}`, ...nodeInfos.map((info) => `node ${nodeText(info)}`)].join('\n');
}

function nodeText({ node, pods }: NodeInfo): string {
  const texts = pods.map(podText);
  const isCrowd = texts.length > 4 && new Set(texts).size === 1;
  const there = isCrowd ? `${texts.length} Pods ${texts[0]}` : texts.join(' and ') || 'no Pods';
  return `${node.metadata?.name} (${labelText(node.metadata?.labels)}): ${there}`;
}

function podText({ metadata, spec }: Pod): string {
  const said = [
    metadata?.namespace === 'shop' ? '' : `in namespace ${metadata?.namespace ?? '""'}`,
    metadata?.deletionTimestamp ? 'being deleted' : '',
    ...required(spec?.affinity?.podAffinity).map((term) => `near ${termText(term)}`),
    ...required(spec?.affinity?.podAntiAffinity).map((term) => `away from ${termText(term)}`),
    ...(spec?.topologySpreadConstraints ?? []).map((each) =>
      [
        `${each.whenUnsatisfiable === 'DoNotSchedule' ? 'spread' : 'softly spread'} ${termText(each)}`,
        `maxSkew ${each.maxSkew}`,
        each.minDomains === undefined ? '' : `minDomains ${each.minDomains}`,
      ]
        .filter(Boolean)
        .join(', '),
    ),
  ].filter(Boolean);
  const name = metadata?.name ? `${metadata.name}, ` : '';
  return `${name}${labelText(metadata?.labels)}${said.length === 0 ? '' : ` [${said.join('; ')}]`}`;
}

function required(
  affinity: { requiredDuringSchedulingIgnoredDuringExecution?: PodAffinityTerm[] } = {},
): PodAffinityTerm[] {
  return affinity.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

interface Which {
  readonly labelSelector?: LabelSelector;
  readonly topologyKey: string;
  readonly namespaces?: string[];
  readonly namespaceSelector?: LabelSelector;
}

function termText({ labelSelector, topologyKey, namespaces, namespaceSelector }: Which): string {
  const listed = namespaces?.length ? ` in ${namespaces.join(', ')}` : '';
  const selected = namespaceSelector
    ? ` in namespaces matching ${selectorText(namespaceSelector)}`
    : '';
  return `${selectorText(labelSelector)}${listed}${selected} by ${topologyKey}`;
}

function selectorText(selector: LabelSelector | undefined): string {
  if (!selector) return 'no Pod';
  const pairs = Object.entries(selector.matchLabels ?? {}).map(([key, value]) => `${key}=${value}`);
  const others = (selector.matchExpressions ?? []).map(requirementText);
  return [...pairs, ...others].join(',') || 'all';
}

function requirementText({ key, operator, values = [] }: LabelSelectorRequirement): string {
  if (operator === 'Exists') return key;
  if (operator === 'DoesNotExist') return `!${key}`;
  return `${key}${operator === 'In' ? '=' : '!='}${values.join('|')}`;
}

function labelText(labels: StringMap = {}): string {
  const pairs = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  return pairs.join(',') || 'no labels';
}
