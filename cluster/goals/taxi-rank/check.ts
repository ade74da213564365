import { msg, t } from '../../../text/messages.ts';
import { checkDeployment } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import { externalAddress } from '../engine/network/policy-queries.ts';
import {
  checkServiceRouting,
  countServed,
  sampleCount,
} from '../engine/network/service-traffic.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const nodePort = 30606;

export const findConflict: GoalRules['findConflict'] = async (cluster) => {
  for (const { metadata } of await cluster.list('namespaces')) {
    const services = await cluster.inNamespace(metadata.name).list('services');
    const owner = services.find(({ spec }) => spec?.ports?.some((p) => p.nodePort === nodePort));
    if (owner)
      return t(
        'your Service "{service}" in "{namespace}" uses node port {nodePort}, which the goal needs.',
        { service: owner.metadata.name, namespace: metadata.name, nodePort },
      );
  }
  return undefined;
};

/**
 * The learner must expose `dispatch` on node port 30606, through a Service that refers to the Pods'
 * port by name.
 */
export const check = checkRequirements({
  [msg('Name port 8080 of the Pods `http`')]: async (cluster) => {
    const problem = await checkDeployment(cluster, 'dispatch', { replicas: 2, image: 'web:1' });
    if (problem) return problem;
    const areNamed = (await listReadyPods(cluster, 'dispatch')).every(({ spec }) =>
      spec?.containers
        .flatMap(({ ports = [] }) => ports)
        .some(({ name, containerPort }) => name === 'http' && containerPort === 8080),
    );
    return areNamed ? undefined : t("In the `dispatch` Pods, port 8080 isn't named `http`.");
  },
  [msg("Route the Service's port 80 to `dispatch` only")]: (cluster) =>
    checkServiceRouting(cluster, 'dispatch', 80, 'dispatch'),
  [msg('Refer to the target port by name')]: async (cluster) => {
    const { ports = [] } = (await cluster.get('services', 'dispatch'))?.spec ?? {};
    if (ports.some(({ port, targetPort }) => port === 80 && targetPort === 'http')) return;
    return t("Port 80 of the Service `dispatch` doesn't target the port name `http`.");
  },
  [msg('Expose the Pods on port 30606 of every node')]: async (cluster) => {
    for (const { metadata, status } of await cluster.list('nodes')) {
      const { address = '' } = status?.addresses?.find(({ type }) => type === 'InternalIP') ?? {};
      const count = await countServed(
        cluster,
        { address, port: nodePort, source: externalAddress },
        'dispatch',
      );
      if (count < sampleCount)
        return t(
          'The Pods of `dispatch` served {count} of {total} requests from outside the cluster to port {nodePort} on `{node}`.',
          { count, total: sampleCount, nodePort, node: metadata.name },
        );
    }
    return undefined;
  },
  [msg('Leave `accounts` running')]: (cluster) => checkDeployment(cluster, 'accounts'),
});
