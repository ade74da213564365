// A trial Pod is a temporary Pod that a practice task's check starts to test real behavior, such as
// whether a probe notices a dead app. If the test itself can't run, these functions throw
// CannotTestError with the reason.
import {
  type Container,
  isPodReady,
  type Pod,
  type PodSpec,
  type Probe,
  type Stored,
} from 'course/kit';
import { getUnschedulableMessage } from '#kubernetes-logic';
import { suggestIsolationBriefly } from '../../../../grader/hosting.ts';
import { quoteShellArg } from '../../../../platform/index.ts';
import { joinSentences, t } from '../../../../text/messages.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { idleCommand } from '../goal-scripts.ts';
import { cacheTrial } from './cache-trial.ts';
import { CannotTestError } from './cannot-test.ts';
import { type ContainerRef, runInContainer } from './container-exec.ts';

/** Each trial Pod gets a unique name, so concurrent checks don't interfere with each other. */
const generateName = 'course-trial-';
/**
 * If a check is interrupted, its Pod terminates after this deadline and the next trial deletes it.
 */
const activeDeadlineSeconds = 90;

/**
 * Starts a temporary Pod for a check, calls `use` once its containers are running, and then deletes
 * it. The Pod has no labels, so no Service or controller selects it.
 */
export async function withTrialPod<T>(
  cluster: GoalCluster,
  spec: PodSpec,
  use: (pod: Stored<Pod>) => Promise<T>,
): Promise<T> {
  const url = `/api/v1/namespaces/${cluster.namespace}/pods`;
  const remove = (name: string) =>
    cluster.request({ method: 'DELETE', url: `${url}/${name}`, body: { gracePeriodSeconds: 0 } });
  for (const { metadata, status } of await cluster.list('pods')) {
    if (metadata.generateName === generateName && /Failed|Succeeded/.test(status?.phase ?? ''))
      await remove(metadata.name);
  }
  const body = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { generateName },
    spec: { ...spec, activeDeadlineSeconds },
  };
  const created = await cluster
    .request<Stored<Pod>>({ method: 'POST', url, body })
    .catch(({ message }: Error) => {
      // Strip the random suffix, so that the message stays the same between polls.
      const reason = message.replace(/(course-trial)-\w*/g, '$1');
      throw new CannotTestError(
        t("The check can't run a test Pod, because the cluster rejected it: {reason}", { reason }),
      );
    });
  if (!created)
    throw new CannotTestError(t("The check can't run a test Pod, because the namespace is gone."));
  try {
    return await use(await waitForStart(cluster, created.metadata.name));
  } finally {
    await remove(created.metadata.name);
  }
}

/**
 * Throws CannotTestError unless a new Pod starts on this node or, by default, on any node that the
 * scheduler picks.
 */
export function requirePodStarts(cluster: GoalCluster, nodeName?: string): Promise<undefined> {
  const containers = [{ name: 'trial', image: 'busybox', command: idleCommand }];
  return withTrialPod(cluster, { nodeName, containers }, async () => undefined);
}

async function waitForStart(cluster: GoalCluster, name: string): Promise<Stored<Pod>> {
  let pod: Stored<Pod> | undefined;
  const hasStarted = async () => {
    pod = await cluster.get('pods', name);
    const { phase, message, conditions = [], containerStatuses = [] } = pod?.status ?? {};
    if (phase === 'Failed' || conditions.some(({ reason }) => reason === 'Unschedulable'))
      throw new CannotTestError(
        t("The check can't run a test Pod, because no node will run it: {reason}", {
          reason: message ?? getUnschedulableMessage(pod!) ?? phase!,
        }),
      );
    if (!pod)
      throw new CannotTestError(t("The check can't run a test Pod, because someone deleted it."));
    return containerStatuses.length > 0 && containerStatuses.every(({ state }) => state?.running);
  };
  if (await cluster.waitFor(hasStarted)) return pod!;
  const node = pod?.spec?.nodeName;
  throw new CannotTestError(
    node
      ? t("The check can't run a test Pod, because it didn't start on `{node}`.", { node })
      : t("The check can't run a test Pod, because it wasn't scheduled."),
  );
}

/**
 * Returns whether a probe detects a dead app. It's tested in a copy of the Pod whose container is
 * running and has the files that the probe mentions, but doesn't respond.
 */
export async function probeDetectsFailure(
  cluster: GoalCluster,
  pod: Stored<Pod>,
  container: Container,
  kind: 'readinessProbe' | 'livenessProbe' | 'startupProbe',
): Promise<boolean> {
  const probe = container[kind];
  if (!probe) return false;
  const deadContainer = { ...container, command: idleCommand, args: undefined };
  const probeCommand = probe.exec?.command;
  return cacheTrial(cluster, [pod.metadata.uid, container.name, kind], () => {
    if (!probeCommand) return probeFailsInIsolation(cluster, pod, deadContainer, probe);
    return withTrialPod(cluster, buildIsolatedSpec(pod, deadContainer), async (copy) => {
      await copyStaleFiles(
        cluster,
        { pod, container: container.name },
        { pod: copy },
        probeCommand,
      );
      const line = probeCommand.map(quoteShellArg).join(' ');
      const { exitCode, isConfined } = await runInContainer(cluster, { pod: copy }, line);
      if (exitCode === null)
        throw new CannotTestError(
          t("The check can't test the probe, because its Pod has terminated."),
        );
      if (exitCode === 0 && !isConfined && /\b(curl|wget|nc)\b/.test(line))
        throw new CannotTestError(
          t(
            "The check can't test this probe: without bubblewrap, a program on your computer might respond to it. Use `httpGet`.",
          ),
        );
      return exitCode !== 0;
    });
  });
}

/**
 * Runs a container without the rest of its Pod and with empty writable volumes. Returns whether the
 * probe's first result is a failure.
 */
export function probeFailsInIsolation(
  cluster: GoalCluster,
  pod: Stored<Pod>,
  container: Container,
  probe: Probe,
): Promise<boolean> {
  const spec = buildIsolatedSpec(pod, container, runEverySecond(probe));
  return withTrialPod(cluster, spec, async ({ metadata }) => {
    let hasFailed = false;
    const hasResult = async () => {
      hasFailed = await hasFailedProbe(cluster, metadata.uid);
      return hasFailed || isPodReady((await cluster.get('pods', metadata.name)) ?? {});
    };
    if (await cluster.waitFor(hasResult)) return hasFailed;
    throw new CannotTestError(
      t("The check can't test the probe, because the kubelet isn't running it."),
    );
  });
}

/** Returns a probe that makes the same request, starting right away and repeating every second. */
export function runEverySecond({ exec, httpGet, tcpSocket, grpc, timeoutSeconds }: Probe): Probe {
  return { exec, httpGet, tcpSocket, grpc, timeoutSeconds, periodSeconds: 1 };
}

/** Returns whether the kubelet has reported a failed probe for the Pod with this UID. */
export async function hasFailedProbe(cluster: GoalCluster, uid: string): Promise<boolean> {
  const events = await cluster.list('events');
  return events.some((event) => event.reason === 'Unhealthy' && event.involvedObject.uid === uid);
}

/**
 * Copies the data files that a probe command mentions, with an old timestamp, because files outlive
 * the app that wrote them. `$POD_FILES` is the prefix that locates a container's files on hosts
 * without bubblewrap.
 */
async function copyStaleFiles(
  cluster: GoalCluster,
  from: ContainerRef,
  to: ContainerRef,
  probeCommand: readonly string[],
) {
  const text = probeCommand.join(' ').replace(/"?\$\{?POD_FILES\}?"?/g, () => '$POD_FILES');
  for (const path of new Set(text.match(/(?:\$POD_FILES)?\/[\w./-]+/g))) {
    const isData = `[ -f "${path}" ] && [ ! -x "${path}" ]`;
    const read = await runInContainer(
      cluster,
      from,
      `${isData} && head -c 3000 "${path}" | base64`,
    );
    if (read.exitCode !== 0) continue;
    if (!read.isConfined && !path.startsWith('$POD_FILES'))
      throw new CannotTestError(
        joinSentences([
          t(
            "The check can't test a probe that reads `{path}`: without bubblewrap, that's a file on your computer.",
            { path },
          ),
          suggestIsolationBriefly(),
        ]),
      );
    const write = `mkdir -p "$(dirname "$f")"; echo '${read.output}' | base64 -d > "$f"`;
    await runInContainer(
      cluster,
      to,
      `f="${path}"; [ -e "$f" ] || { ${write}; touch -t 200001010000 "$f"; }`,
    );
  }
}

/**
 * Builds a Pod spec with just this container. The copy can run on any node, preempts nothing, and
 * uses neither the learner's data nor a host port.
 */
function buildIsolatedSpec({ spec }: Pod, container: Container, readinessProbe?: Probe): PodSpec {
  const { name, image, command, args, env, envFrom, resources, volumeMounts } = container;
  const { securityContext, serviceAccountName, tolerations, hostAliases } = spec ?? {};
  const ports = container.ports?.map((port) => ({ ...port, hostPort: undefined }));
  const volumes = spec?.volumes?.map((volume) =>
    volume.persistentVolumeClaim || volume.hostPath || volume.ephemeral
      ? { name: volume.name, emptyDir: {} }
      : volume,
  );
  const copy: Container = {
    ...{ name, image, command, args, env, envFrom, resources, volumeMounts, ports },
    securityContext: container.securityContext,
    readinessProbe,
  };
  return {
    securityContext,
    serviceAccountName,
    tolerations,
    hostAliases,
    volumes,
    containers: [copy],
  };
}
