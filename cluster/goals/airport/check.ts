import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import { allowsAny, findOpening, outside } from '../engine/network/ask-plugin.ts';
import { answersUrl } from '../engine/network/follow-call.ts';
import { listPorts, listStrangers, tellParty } from '../engine/network/strangers.ts';
import { listOwnPods } from '../engine/own-pods.ts';

const uniforms = { pilot: 'pilot', cook: 'cook', actor: 'pilot' };

export const check: GoalRules['check'] = async (cluster) => {
  const crew = cluster.inNamespace('airport-crew');
  const stopped =
    (await checkRunning(cluster, 'cockpit', 'actor')) ??
    (await checkRunning(crew, 'pilot', 'cook'));
  if (stopped) return stopped;
  const cockpit = await listOwnPods(cluster, 'cockpit');
  for (const [name, uniform] of Object.entries(uniforms)) {
    const pods = await listOwnPods(name === 'actor' ? cluster : crew, name);
    if (pods.some(({ metadata }) => metadata.labels?.uniform !== uniform))
      return `The ${name} must keep the label \`uniform=${uniform}\`.`;
    if (name !== 'pilot' && (await allowsAny(cluster, pods, cockpit, 8080)))
      return `The ${name} can reach the cockpit.`;
  }
  const unwantedClients = (await listStrangers(cluster)).filter(
    ({ namespace, labels }) => namespace !== crew.namespace || labels.uniform !== 'pilot',
  );
  const ports = [8080, ...(await listPorts(cluster))];
  const opening = await findOpening(cluster, [...unwantedClients, outside], cockpit, ports);
  if (opening)
    return `The cockpit accepts traffic on port ${opening.port} from ${tellParty(opening.caller)}.`;
  const pilots = await listOwnPods(crew, 'pilot');
  if (await answersUrl(cluster, pilots, 'http://cockpit.airport:8080', cockpit)) return undefined;
  return "The pilot can't reach the cockpit.";
};
