// Asks the network plugin what the policies allow. Nothing is created and no socket is opened.
import type { Pod, Stored } from 'course/kit';
import type {
  Destination,
  Peer,
  PolicyQuery,
  PolicyQueryResult,
} from '../../../kubernetes/components/network-policy/query.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { CannotTry } from '../trials/cannot-try.ts';

/** A Pod that does not exist. Its namespace need not exist either. */
export interface MadeUpPod {
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  /** For policies that name a port. */
  readonly spec?: Pod['spec'];
}

/** A Pod, or an address outside of the cluster. */
export type Party = Stored<Pod> | MadeUpPod | string;

/** Stands for everything outside of the cluster. RFC 5737 keeps it for examples. */
export const outside = '192.0.2.1';

/** A connection that the policies let through. */
export interface Opening<Caller, Server> {
  readonly caller: Caller;
  readonly server: Server;
  readonly port: number;
}

/** The first connection from one of the callers to one of these ports of one of the servers that the policies let through. */
export async function findOpening<Caller extends Party, Server extends Party>(
  cluster: GoalCluster,
  callers: readonly Caller[],
  servers: readonly Server[],
  ports: number | readonly number[],
  protocol: Destination['protocol'] = 'TCP',
): Promise<Opening<Caller, Server> | undefined> {
  const network = findNetwork([...callers, ...servers]);
  const targets = servers.flatMap((server) => [ports].flat().map((port) => ({ server, port })));
  const denied = await askPlugin(cluster, {
    from: callers.map((caller) => peerOf(caller, `${network}.253`)),
    to: targets.map(({ server, port }) => ({
      ...peerOf(server, `${network}.254`),
      port,
      protocol,
    })),
  });
  for (const [row, caller] of callers.entries()) {
    const target = targets.find((_, index) => !denied[row]!.includes(index));
    if (target) return { caller, ...target };
  }
  return undefined;
}

/** Whether there is such an opening. */
export async function allowsAny(...question: Parameters<typeof findOpening>): Promise<boolean> {
  return (await findOpening(...question)) !== undefined;
}

/** Whether the policies let a Pod look up names. */
export async function reachesNameServer(cluster: GoalCluster, pod: Party): Promise<boolean> {
  return allowsAny(cluster, [pod], [await findNameServer(cluster)], 53, 'UDP');
}

/** The address of the name server; '' if there is none. */
export async function findNameServer(cluster: GoalCluster): Promise<string> {
  const service = await cluster.inNamespace('kube-system').get('services', 'kube-dns');
  return service?.spec?.clusterIP ?? '';
}

/** The next Pod that a Deployment will make: it has no label that was set by hand, and another address. */
export async function foreseePod(cluster: GoalCluster, deployment: string): Promise<MadeUpPod> {
  const { metadata, spec } = (await cluster.get('deployments', deployment))?.spec?.template ?? {};
  return { namespace: cluster.namespace, labels: metadata?.labels ?? {}, spec };
}

/** Whether the Service with the name of this Deployment will find its next Pod. */
export async function selectsNextPod(cluster: GoalCluster, name: string): Promise<boolean> {
  const { labels } = await foreseePod(cluster, name);
  const wanted = Object.entries((await cluster.get('services', name))?.spec?.selector ?? {});
  return wanted.length > 0 && wanted.every(([key, value]) => labels[key] === value);
}

async function askPlugin(cluster: GoalCluster, question: PolicyQuery) {
  const hasMadeUp = [...question.from, ...question.to].some(({ madeUp }) => madeUp);
  const about: PolicyQuery = hasMadeUp ? { from: [], to: [], whatIf: question } : question;
  const denied = await cluster.ask<PolicyQueryResult>({ to: 'network plugin', about });
  if (!denied) throw new CannotTry("test a connection, because the network plugin isn't ready.");
  if (denied.length === question.from.length) return denied;
  throw new CannotTry(
    'test connections from other Pods, because this cluster was started by an older version of the course. Run `npx course cluster down`, then `npx course cluster up`.',
  );
}

/** Made-up Pods live next to a real one, so that an `ipBlock` for the network of the Pods covers them, too. */
function findNetwork(parties: readonly Party[]): string {
  const real = parties.find((each) => typeof each !== 'string' && 'metadata' in each);
  return (real?.status?.podIP ?? '10.244.0.0').replace(/\.\d+$/, '');
}

function peerOf(party: Party, spareAddress: string): Peer {
  if (typeof party === 'string') return { ip: party };
  if ('metadata' in party) {
    const { namespace = '', name } = party.metadata;
    return { ip: party.status?.podIP ?? '', pod: { namespace, name } };
  }
  const { namespace, labels, spec = { containers: [] } } = party;
  // A Pod can always call itself, so the two ends must differ.
  const metadata = { name: spareAddress, namespace, labels };
  return { ip: spareAddress, madeUp: { metadata, spec } };
}
