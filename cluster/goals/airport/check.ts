import { t } from '../../../text/messages.ts';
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
      return t('The {name} must keep the label `uniform={uniform}`.', { name, uniform });
    if (name !== 'pilot' && (await allowsAny(cluster, pods, cockpit, 8080)))
      return t('The {name} can reach the cockpit.', { name });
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
    return t('The cockpit accepts traffic on port {port} from {caller}.', {
      port: opening.port,
      caller: describeEndpoint(opening.caller),
    });
  const pilots = await listReadyPods(crew, 'pilot');
  if (await canReachUrl(cluster, pilots, 'http://cockpit.airport:8080', cockpit)) return undefined;
  return t("The pilot can't reach the cockpit.");
};
