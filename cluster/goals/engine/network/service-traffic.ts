// Queries kube-proxy for how it distributes a Service's traffic, without opening sockets.
import type { Service } from 'course/kit';
import { t } from '../../../../text/messages.ts';
import { listServedPorts } from '../../../runtime/images/served-ports.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { listReadyPods } from '../workload-pods.ts';

/**
 * The number of simulated connections. Their random values are evenly spaced, so each endpoint gets
 * its exact share.
 */
export const sampleCount = 20;

/** A port of a Service or node. */
interface Target {
  readonly address: string;
  readonly port: number;
  /** The source IP. Defaults to this host, which kube-proxy treats as a Pod. */
  readonly source?: string;
}

/** Returns where each simulated connection goes, or undefined if it's refused or dropped. */
export function sampleDestinations(
  cluster: GoalCluster,
  target: Target,
): Promise<(Target | undefined)[]> {
  return Promise.all(
    Array.from({ length: sampleCount }, (_, index) =>
      cluster.dial({ ...target, dice: (index + 0.5) / sampleCount }),
    ),
  );
}

/** Counts how many of the simulated connections reach this Deployment's Pods. */
export async function countServed(
  cluster: GoalCluster,
  target: Target,
  deployment: string,
): Promise<number> {
  const served = (await listReadyPods(cluster, deployment)).flatMap(({ spec, status }) =>
    (spec?.containers ?? []).flatMap(listServedPorts).map((port) => `${status?.podIP}:${port}`),
  );
  const destinations = await sampleDestinations(cluster, target);
  return destinations.filter((destination) =>
    served.includes(`${destination?.address}:${destination?.port}`),
  ).length;
}

/** Returns a Service's address with this port, or a message that explains why there is none. */
export async function findServiceTarget(
  cluster: GoalCluster,
  service: string,
  port: number,
): Promise<Target | string> {
  const { clusterIP: address, ports } = (await findService(cluster, service))?.spec ?? {};
  if (!ports) return t('There is no Service `{service}` with a port.', { service });
  if (!address || address === 'None')
    return t('The Service `{service}` has no cluster IP.', { service });
  const hasPort = ports.some((each) => each.port === port);
  return hasPort
    ? { address, port }
    : t('The Service `{service}` has no port {port}.', { service, port });
}

/** Checks that all traffic to a Service port reaches this Deployment. Returns the first problem. */
export async function checkServiceRouting(
  cluster: GoalCluster,
  service: string,
  port: number,
  deployment: string,
): Promise<string | undefined> {
  const target = await findServiceTarget(cluster, service, port);
  if (typeof target === 'string') return target;
  const count = await countServed(cluster, target, deployment);
  if (count < sampleCount)
    return t(
      'The Pods of `{deployment}` served {count} of {total} requests to the Service `{service}`.',
      { deployment, count, total: sampleCount, service },
    );
  return undefined;
}

/**
 * Finds the Service that handles this name, following an ExternalName to another Service in the
 * namespace.
 */
async function findService(cluster: GoalCluster, name: string): Promise<Service | undefined> {
  const services = await cluster.list('services');
  const named = services.find(({ metadata }) => metadata.name === name);
  if (named?.spec?.type !== 'ExternalName') return named;
  const host = named.spec.externalName?.replace(/\.$/, '');
  const domain = `${cluster.namespace}.svc.cluster.local`;
  return services.find(({ metadata }) => `${metadata.name}.${domain}` === host) ?? named;
}
