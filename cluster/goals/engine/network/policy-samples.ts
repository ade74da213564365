// We can't test every possible Pod and port. Policies can only distinguish them by the labels and
// ports that they mention, so a few samples cover all cases.
import type { LabelSelector, NetworkPolicy } from 'course/kit';
import { t } from '../../../../text/messages.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import {
  type AllowedConnection,
  findAllowedConnection,
  type HypotheticalPod,
  type NetworkEndpoint,
} from './policy-queries.ts';

type Labels = HypotheticalPod['labels'];

/**
 * Returns hypothetical Pods in every namespace, plus one nonexistent namespace: without labels,
 * with each of `extraLabels`, and with the labels that the policies select. The simplest come
 * first. Callers filter out the ones that should have access.
 */
export async function listSamplePods(
  cluster: GoalCluster,
  ...extraLabels: readonly Labels[]
): Promise<HypotheticalPod[]> {
  const selectors = (await listRules(cluster)).flatMap(({ peers }) => peers);
  const selectedLabels = selectors.flatMap(({ podSelector }) => listMatchingLabels(podSelector));
  const labelSets = new Map(
    [{}, ...extraLabels, ...selectedLabels].map((each) => [JSON.stringify(each), each]),
  );
  const existing = (await cluster.list('namespaces')).map(({ metadata }) => metadata.name);
  const namespaces = [...new Set([cluster.namespace, 'elsewhere', ...existing])];
  return [...labelSets.values()].flatMap((labels) =>
    namespaces.map((namespace) => ({ namespace, labels })),
  );
}

/**
 * Returns common web ports, plus the ports at and next to each end of the ranges that the policies
 * mention.
 */
export async function listSamplePorts(cluster: GoalCluster): Promise<number[]> {
  const edges = (await listRules(cluster))
    .flatMap(({ ports }) => ports)
    .flatMap(({ port, endPort }) => [port, endPort])
    .flatMap((port) => (typeof port === 'number' ? [port, port + 1, port - 1] : []));
  return [...new Set([80, 443, 8080, ...edges])].filter((port) => port > 0 && port < 2 ** 16);
}

/** A connection that the policies allow, with its protocol. */
export interface OpenPort extends AllowedConnection<NetworkEndpoint, NetworkEndpoint> {
  readonly protocol: 'TCP' | 'UDP';
}

/**
 * Finds any port on these servers that one of the callers can reach, except for the allowed ones,
 * which are written like `53/UDP`.
 */
export async function findOpenPort(
  cluster: GoalCluster,
  callers: readonly NetworkEndpoint[],
  servers: readonly NetworkEndpoint[],
  allowedPorts: readonly string[] = [],
): Promise<OpenPort | undefined> {
  const allPorts = [...(await listSamplePorts(cluster)), 53, 9090];
  for (const protocol of ['TCP', 'UDP'] as const) {
    const ports = allPorts.filter((port) => !allowedPorts.includes(`${port}/${protocol}`));
    const connection = await findAllowedConnection(cluster, callers, servers, ports, protocol);
    if (connection) return { ...connection, protocol };
  }
  return undefined;
}

/** Describes an endpoint for use in the middle of a sentence. */
export function describeEndpoint(endpoint: NetworkEndpoint): string {
  if (typeof endpoint === 'string')
    return t('the external address `{address}`', { address: endpoint });
  if ('metadata' in endpoint) return t('the Pod `{name}`', { name: endpoint.metadata.name });
  const pairs = Object.entries(endpoint.labels).map((pair) => pair.join('='));
  const { namespace } = endpoint;
  return pairs.length > 0
    ? t('a new Pod with `{labels}` in the namespace `{namespace}`', {
        labels: pairs.join(),
        namespace,
      })
    : t('a new Pod without labels in the namespace `{namespace}`', { namespace });
}

/** Describes both ends of a connection, without repeating a description that fits both. */
export function describeConnection(caller: NetworkEndpoint, server: NetworkEndpoint): string {
  const from = describeEndpoint(caller);
  const to = describeEndpoint(server);
  return t('from {caller} to {server}', {
    caller: from,
    server: from === to ? t('another such Pod') : to,
  });
}

async function listRules(cluster: GoalCluster) {
  const url = '/apis/networking.k8s.io/v1/networkpolicies';
  return (await cluster.listAt<NetworkPolicy>(url)).flatMap(({ spec }) => [
    ...(spec?.ingress ?? []).map(({ from = [], ports = [] }) => ({ peers: from, ports })),
    ...(spec?.egress ?? []).map(({ to = [], ports = [] }) => ({ peers: to, ports })),
  ]);
}

/** Returns label sets that match a selector, one for each combination of accepted values. */
function listMatchingLabels({
  matchLabels = {},
  matchExpressions = [],
}: LabelSelector = {}): Labels[] {
  return matchExpressions
    .filter(({ operator }) => operator === 'In' || operator === 'Exists')
    .reduce<Labels[]>(
      (all, { key, values }) =>
        all.flatMap((labels) =>
          (values?.length ? values : ['other']).map((value) => ({ ...labels, [key]: value })),
        ),
      [matchLabels],
    );
}
