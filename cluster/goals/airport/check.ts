import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import {
  allowsAny,
  externalAddress,
  findAllowedConnection,
} from '../engine/network/policy-queries.ts';
import {
  describeEndpoint,
  listSamplePods,
  listSamplePorts,
} from '../engine/network/policy-samples.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const uniforms = { pilot: 'pilot', cook: 'cook', actor: 'pilot' };

/** The learner must allow only pilots from the `airport-crew` namespace to reach the cockpit. */
export const check: GoalRules['check'] = async (cluster) => {
  const crew = cluster.inNamespace('airport-crew');
  const problem =
    (await checkRunning(cluster, 'cockpit', 'actor')) ??
    (await checkRunning(crew, 'pilot', 'cook'));
  if (problem) return problem;
  const cockpit = await listReadyPods(cluster, 'cockpit');
  for (const [name, uniform] of Object.entries(uniforms)) {
    const pods = await listReadyPods(name === 'actor' ? cluster : crew, name);
    if (pods.some(({ metadata }) => metadata.labels?.uniform !== uniform))
      return `The ${name} must keep the label \`uniform=${uniform}\`.`;
    if (name !== 'pilot' && (await allowsAny(cluster, pods, cockpit, 8080)))
      return `The ${name} can reach the cockpit.`;
  }
  const unwantedClients = (await listSamplePods(cluster)).filter(
    ({ namespace, labels }) => namespace !== crew.namespace || labels.uniform !== 'pilot',
  );
  const ports = [8080, ...(await listSamplePorts(cluster))];
  const opening = await findAllowedConnection(
    cluster,
    [...unwantedClients, externalAddress],
    cockpit,
    ports,
  );
  if (opening)
    return `The cockpit accepts traffic on port ${opening.port} from ${describeEndpoint(opening.caller)}.`;
  const pilots = await listReadyPods(crew, 'pilot');
  if (await canReachUrl(cluster, pilots, 'http://cockpit.airport:8080', cockpit)) return undefined;
  return "The pilot can't reach the cockpit.";
};
