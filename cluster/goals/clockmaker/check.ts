import type { Probe } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { getSecondsToFail } from '../engine/pod-template.ts';
import { checkStablePods } from '../engine/stable-pods.ts';
import { fetchPage, servesPage } from '../engine/trials/app-checks.ts';
import { probeDetectsFailure } from '../engine/trials/trial-pod.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

/** Extra time for the kubelet to stop a container and report it. */
const marginSeconds = 3;
const unnoticedMessage = msg("The cluster wouldn't notice if the web server hung.");

/**
 * The learner must stop `clockmaker` from restarting, while a hung server is still detected within
 * a minute and restarted.
 */
export const check: GoalRules['check'] = (cluster) =>
  checkDeploymentPods(cluster, 'clockmaker', 1, servesPage, checkLivenessProbe);

const checkLivenessProbe: PodCheck = async (pod, cluster) => {
  const server = (await fetchPage(cluster, pod))?.server;
  if (!server?.livenessProbe || !sendsHttpRequest(server.livenessProbe)) return t(unnoticedMessage);
  const seconds = getSecondsToFail(server.livenessProbe);
  if (seconds > 60) return t('The cluster would take more than a minute to notice a hung server.');
  if (!(await probeDetectsFailure(cluster, pod, server, 'livenessProbe')))
    return t(unnoticedMessage);
  return checkStablePods(cluster, 'clockmaker', 1, seconds + marginSeconds);
};

/** A TCP probe isn't enough, because the kernel accepts connections even for a hung process. */
function sendsHttpRequest({ httpGet, exec }: Probe): boolean {
  return Boolean(httpGet) || /\b(curl|wget|GET|HEAD|http)\b/.test(exec?.command?.join(' ') ?? '');
}
