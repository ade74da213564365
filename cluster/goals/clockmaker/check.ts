import type { Probe } from 'course/kit';
import type { GoalRules } from '../engine/goal.ts';
import { type PodCheck, tellWrongPods } from '../engine/own-pods.ts';
import { tellUnsteadyPods } from '../engine/steady-pods.ts';
import { fetchPage, servesPage } from '../engine/trials/at-work.ts';
import { noticesFailure } from '../engine/trials/trial-pod.ts';

/** For the kubelet to stop a container, and to report it. */
const spareSeconds = 3;
const unnoticed = "The cluster wouldn't notice if the web server hung.";

export const check: GoalRules['check'] = (cluster) =>
  tellWrongPods(cluster, 'clockmaker', 1, servesPage, isWatched);

const isWatched: PodCheck = async (pod, cluster) => {
  const server = (await fetchPage(cluster, pod))?.server;
  if (!server?.livenessProbe || !asksForPage(server.livenessProbe)) return unnoticed;
  const seconds = secondsToFail(server.livenessProbe);
  if (seconds > 60) return 'The cluster would take more than a minute to notice a hung server.';
  if (!(await noticesFailure(cluster, pod, server, 'livenessProbe'))) return unnoticed;
  return tellUnsteadyPods(cluster, 'clockmaker', 1, seconds + spareSeconds);
};

/** An open port proves nothing: the kernel also accepts connections for a program that hangs. */
function asksForPage({ httpGet, exec }: Probe): boolean {
  return Boolean(httpGet) || /\b(curl|wget|GET|HEAD|http)\b/.test(exec?.command?.join(' ') ?? '');
}

/** A server that hangs lets each try wait for its timeout. */
function secondsToFail(probe: Probe): number {
  const {
    initialDelaySeconds = 0,
    periodSeconds = 10,
    timeoutSeconds = 1,
    failureThreshold = 3,
  } = probe;
  return initialDelaySeconds + Math.max(periodSeconds, timeoutSeconds) * failureThreshold;
}
