// Nobody can try all Pods and all ports. But policies tell them apart only by what they name, so a few stand for all.
import type { LabelSelector, NetworkPolicy } from 'course/kit';
import type { GoalCluster } from '../goal-cluster.ts';
import type { MadeUpPod, Party } from './ask-plugin.ts';

type Labels = MadeUpPod['labels'];

/**
 * Made-up Pods in each namespace, and in one that does not exist: without labels, with those that a policy asks for, and with these
 * further ones. The plainest come first. Filter out those that are welcome.
 */
export async function listStrangers(
  cluster: GoalCluster,
  ...further: readonly Labels[]
): Promise<MadeUpPod[]> {
  const selectors = (await listRules(cluster)).flatMap(({ peers }) => peers);
  const asked = selectors.flatMap(({ podSelector }) => satisfy(podSelector));
  const kinds = new Map([{}, ...further, ...asked].map((each) => [JSON.stringify(each), each]));
  const existing = (await cluster.list('namespaces')).map(({ metadata }) => metadata.name);
  const namespaces = [...new Set([cluster.namespace, 'elsewhere', ...existing])];
  return [...kinds.values()].flatMap((labels) =>
    namespaces.map((namespace) => ({ namespace, labels })),
  );
}

/** The usual ports of web servers, and those at and beside the ends of each range that a policy names. */
export async function listPorts(cluster: GoalCluster): Promise<number[]> {
  const edges = (await listRules(cluster))
    .flatMap(({ ports }) => ports)
    .flatMap(({ port, endPort }) => [port, endPort])
    .flatMap((port) => (typeof port === 'number' ? [port, port + 1, port - 1] : []));
  return [...new Set([80, 443, 8080, ...edges])].filter((port) => port > 0 && port < 2 ** 16);
}

/** For the middle of a sentence. */
export function tellParty(party: Party): string {
  if (typeof party === 'string') return `the external address \`${party}\``;
  if ('metadata' in party) return `the Pod \`${party.metadata.name}\``;
  const pairs = Object.entries(party.labels).map((pair) => pair.join('='));
  const labels = pairs.length > 0 ? `with \`${pairs}\`` : 'without labels';
  return `a new Pod ${labels} in the namespace \`${party.namespace}\``;
}

/** Describes both ends of a connection, without repeating a description that fits both. */
export function tellRoute(caller: Party, server: Party): string {
  const [from, to] = [tellParty(caller), tellParty(server)];
  return `from ${from} to ${from === to ? 'another such Pod' : to}`;
}

async function listRules(cluster: GoalCluster) {
  const url = '/apis/networking.k8s.io/v1/networkpolicies';
  const list = await cluster.request<{ items: NetworkPolicy[] }>({ method: 'GET', url });
  return (list?.items ?? []).flatMap(({ spec }) => [
    ...(spec?.ingress ?? []).map(({ from = [], ports = [] }) => ({ peers: from, ports })),
    ...(spec?.egress ?? []).map(({ to = [], ports = [] }) => ({ peers: to, ports })),
  ]);
}

/** For each value that a selector accepts, labels that it matches. */
function satisfy({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}): Labels[] {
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
