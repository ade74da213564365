import { type Container, isPodReady, type Pod, type Stored } from 'course/kit';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { commandLineOf } from '../engine/pod-template.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import {
  buildIsolatedSpec,
  probeDetectsFailure,
  withTrialPod,
} from '../engine/trials/trial-pod.ts';
import { createPodCheck } from '../engine/workload-pods.ts';

type MillerCheck = (
  pod: Stored<Pod>,
  miller: Container,
  cluster: GoalCluster,
) => Promise<string | undefined>;

function checkMiller(checkContainer: MillerCheck): GoalRules['check'] {
  return createPodCheck('windmill', 1, async (pod, cluster) => {
    const miller = pod.spec?.containers.find(({ name }) => name === 'miller');
    if (miller?.image === 'web:1' && !commandLineOf(miller))
      return checkContainer(pod, miller, cluster);
    return 'The Pod has no container `miller` running the program from the image `web:1`.';
  });
}

function checkProbe(kind: 'readiness' | 'liveness', period: number, failures: number) {
  return checkMiller(async (pod, miller, cluster) => {
    const probe = miller[`${kind}Probe`];
    const outcome = kind === 'readiness' ? 'stay ready' : 'not be restarted';
    const unnoticedMessage = `An unresponsive miller would ${outcome}.`;
    if (!probe) return unnoticedMessage;
    // The trial Pod can't detect this, because its copy of the container doesn't listen on the
    // port.
    if (probe.tcpSocket || /\bnc\b.* -\w*z/.test(probe.exec?.command?.join(' ') ?? ''))
      return `An unresponsive miller that keeps its port open would ${outcome}.`;
    const { periodSeconds = 10, failureThreshold = 3 } = probe;
    if (Math.max(probe.initialDelaySeconds ?? 0, probe.timeoutSeconds ?? 1) > 60)
      return `An unresponsive miller would ${outcome} for over a minute.`;
    if (periodSeconds !== period)
      return `The ${kind} probe runs every ${periodSeconds}s instead of every ${period}s.`;
    if (failureThreshold !== failures)
      return `The ${kind} probe's failure threshold is ${failureThreshold} instead of ${failures}.`;
    return (await probeDetectsFailure(cluster, pod, miller, `${kind}Probe`))
      ? undefined
      : unnoticedMessage;
  });
}

/**
 * Tests the liveness probe by running it as the readiness probe of a copy, because the real Pod
 * would take 30 seconds to reveal a bad one. Returns undefined if there's no result yet.
 */
function passesLiveness(
  cluster: GoalCluster,
  pod: Pod,
  miller: Container,
): Promise<boolean | undefined> {
  const { exec, httpGet, tcpSocket, grpc, timeoutSeconds } = miller.livenessProbe ?? {};
  const readinessProbe = { exec, httpGet, tcpSocket, grpc, timeoutSeconds, periodSeconds: 1 };
  const copy = buildIsolatedSpec(pod, miller, readinessProbe);
  return withTrialPod(cluster, copy, async ({ metadata }) => {
    const isReady = async () => isPodReady((await cluster.get('pods', metadata.name)) ?? {});
    if (await cluster.waitFor(isReady, 20)) return true;
    const hasFailed = (await cluster.list('events')).some(
      ({ reason, involvedObject }) => reason === 'Unhealthy' && involvedObject.uid === metadata.uid,
    );
    return hasFailed ? false : undefined;
  });
}

/**
 * The learner must add readiness and liveness probes to `miller`, with the given periods and
 * failure thresholds.
 */
export const check = checkRequirements({
  'Mark an unresponsive miller as not ready': checkProbe('readiness', 2, 2),
  'Restart an unresponsive miller': checkProbe('liveness', 5, 6),
  'Let a healthy miller pass both probes': checkMiller(async (pod, miller, cluster) => {
    if (!miller.readinessProbe || !miller.livenessProbe) return 'The miller is missing a probe.';
    const passes = await cacheTrial(cluster, [pod.metadata.uid, 'healthy'], () =>
      passesLiveness(cluster, pod, miller),
    );
    if (passes === undefined) return 'The liveness probe has no result yet.';
    return passes ? undefined : 'A healthy miller would be restarted too.';
  }),
});
