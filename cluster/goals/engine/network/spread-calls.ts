// Asks kube-proxy where it sends the calls of a Service. No socket is opened.
import { matchesLabelSelector, type Service } from 'course/kit';
import { listServedPorts } from '../../../runtime/images/served-ports.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { listOwnPods } from '../own-pods.ts';

/** So many calls are spread. Their dice are even, so each endpoint gets its exact share. */
export const spreadCount = 20;

/** A port of a Service or of a node. */
interface Target {
  readonly address: string;
  readonly port: number;
  /** Who calls. Absent: this computer, which kube-proxy takes for a Pod. */
  readonly source?: string;
}

/** How many of the calls the Pods of this Deployment answer. */
export async function countAnswers(
  cluster: GoalCluster,
  target: Target,
  deployment: string,
): Promise<number> {
  const served = (await listOwnPods(cluster, deployment)).flatMap(({ spec, status }) =>
    (spec?.containers ?? []).flatMap(listServedPorts).map((port) => `${status?.podIP}:${port}`),
  );
  const ends = await Promise.all(
    Array.from({ length: spreadCount }, (_, at) =>
      cluster.dial({ ...target, dice: (at + 0.5) / spreadCount }),
    ),
  );
  return ends.filter((end) => served.includes(`${end?.address}:${end?.port}`)).length;
}

/** The address of a Service with this port, or a sentence that says why there is none. */
export async function findTarget(
  cluster: GoalCluster,
  service: string,
  port: number,
): Promise<Target | string> {
  const { clusterIP: address, ports } = (await findService(cluster, service))?.spec ?? {};
  if (!ports) return `There is no Service \`${service}\` with a port.`;
  if (!address || address === 'None') return `The Service \`${service}\` has no cluster IP.`;
  const hasPort = ports.some((each) => each.port === port);
  return hasPort ? { address, port } : `The Service \`${service}\` has no port ${port}.`;
}

/** What is missing until this Deployment answers each call to a port of a Service, and also would after a rollout. */
export async function tellStrayCalls(
  cluster: GoalCluster,
  service: string,
  port: number,
  deployment: string,
): Promise<string | undefined> {
  const target = await findTarget(cluster, service, port);
  if (typeof target === 'string') return target;
  const count = await countAnswers(cluster, target, deployment);
  if (count < spreadCount)
    return `The Pods of \`${deployment}\` served ${count} of ${spreadCount} requests to the Service \`${service}\`.`;
  return tellLostPods(cluster, service, deployment);
}

/** Says so if a Service selects by labels that only today's Pods of this Deployment have. */
export async function tellLostPods(
  cluster: GoalCluster,
  service: string,
  deployment: string,
): Promise<string | undefined> {
  const matchLabels = (await findService(cluster, service))?.spec?.selector;
  const labels = (await cluster.get('deployments', deployment))?.spec?.template.metadata?.labels;
  if (matchLabels && matchesLabelSelector({ matchLabels }, labels)) return undefined;
  return `The Service \`${service}\` wouldn't select the Pods of \`${deployment}\` after a rollout.`;
}

/** The Service that gets the calls to this name: an ExternalName can stand for another one of the namespace. */
async function findService(cluster: GoalCluster, name: string): Promise<Service | undefined> {
  const services = await cluster.list('services');
  const named = services.find(({ metadata }) => metadata.name === name);
  if (named?.spec?.type !== 'ExternalName') return named;
  const host = named.spec.externalName?.replace(/\.$/, '');
  const domain = `${cluster.namespace}.svc.cluster.local`;
  return services.find(({ metadata }) => `${metadata.name}.${domain}` === host) ?? named;
}
