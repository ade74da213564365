import type {
  LabelSelector,
  NodeInfo,
  Pod,
  PodAffinityTerm,
  StringMap,
  TopologySpreadConstraint,
} from 'course/kit';

/**
 * Parses labels in kubectl's format: `app=db,tier=back`. Both `app=` and `app` set an empty value,
 * and an empty string means no labels.
 */
export function labels(text: string): StringMap {
  const pairs = text === '' ? [] : text.split(',').map((pair) => pair.split('='));
  return Object.fromEntries(pairs.map(([key, value = '']) => [key!, value]));
}

/**
 * Parses a kubectl-style selector: `app=db`, `app` (Exists), `!app` (DoesNotExist), `app!=db` or
 * `app=db|web` (In).
 */
export function selector(text: string): LabelSelector {
  return { matchExpressions: text.split(',').map(requirement) };
}

function requirement(text: string) {
  if (text.startsWith('!')) return { key: text.slice(1), operator: 'DoesNotExist' };
  const [, key = '', not, list] = /^(\w+)(!?)=?(.*)$/.exec(text) ?? [];
  if (!text.includes('=')) return { key, operator: 'Exists' };
  return { key, operator: not ? 'NotIn' : 'In', values: list!.split('|') };
}

/**
 * Creates an affinity term from a selector and a topology key. Use `overrides` to set its
 * namespaces.
 */
export function term(
  selectorText: string,
  topologyKey: string,
  overrides: Partial<PodAffinityTerm> = {},
): PodAffinityTerm {
  return { labelSelector: selector(selectorText), topologyKey, ...overrides };
}

/** Creates a spread constraint. By default it's a hard constraint with maxSkew 1. */
export function spread(
  selectorText: string,
  topologyKey: string,
  overrides: Partial<TopologySpreadConstraint> = {},
): TopologySpreadConstraint {
  return {
    maxSkew: 1,
    topologyKey,
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: selector(selectorText),
    ...overrides,
  };
}

export interface PodOptions {
  readonly name?: string;
  readonly namespace?: string;
  readonly affinity?: PodAffinityTerm[];
  readonly antiAffinity?: PodAffinityTerm[];
  readonly spread?: TopologySpreadConstraint[];
  /** Whether the Pod is being deleted. */
  readonly ending?: boolean;
}

/** Creates a Pod with these labels, by default in the namespace `shop`. */
export function pod(labelText: string, options: PodOptions = {}): Pod {
  const { name, namespace = 'shop', affinity, antiAffinity, ending } = options;
  const required = <Term>(terms: Term[]) => ({
    requiredDuringSchedulingIgnoredDuringExecution: terms,
  });
  return {
    metadata: {
      ...(name && { name }),
      namespace,
      labels: labels(labelText),
      ...(ending && { deletionTimestamp: '2026-11-24T10:00:00Z' }),
    },
    spec: {
      containers: [],
      ...((affinity || antiAffinity) && {
        affinity: {
          ...(affinity && { podAffinity: required(affinity) }),
          ...(antiAffinity && { podAntiAffinity: required(antiAffinity) }),
        },
      }),
      ...(options.spread && { topologySpreadConstraints: options.spread }),
    },
    status: { phase: 'Pending' },
  };
}

/** Creates a NodeInfo with these labels and Pods. */
export function node(name: string, labelText: string, ...pods: Pod[]): NodeInfo {
  return { node: { metadata: { name, labels: labels(labelText) } }, pods };
}
