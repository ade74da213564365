import {
  type Container,
  isPodReady,
  type Pod,
  type PodSpec,
  type Probe,
  type Stored,
} from 'course/kit';
import { quoteWord } from '../../../../platform/index.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { CannotTry } from './cannot-try.ts';
import { type Place, runIn } from './inside.ts';
import { rememberTrial } from './remember-trial.ts';

/** Each trial has a name of its own, so two checks at once do not disturb each other. */
const generateName = 'course-trial-';
/** The Pod of a check that was cut off ends by itself, and the next trial removes it. */
const activeDeadlineSeconds = 90;

/**
 * Starts a Pod without labels, which no Service and no controller takes for its own. `use` gets it once its containers run, and it is
 * gone afterwards.
 */
export async function withTrialPod<T>(
  cluster: GoalCluster,
  spec: PodSpec,
  use: (pod: Stored<Pod>) => Promise<T>,
): Promise<T> {
  const url = `/api/v1/namespaces/${cluster.namespace}/pods`;
  const remove = (name: string) =>
    cluster.request({ method: 'DELETE', url: `${url}/${name}`, body: { gracePeriodSeconds: 0 } });
  for (const { metadata, status } of await cluster.list('pods'))
    if (metadata.generateName === generateName && /Failed|Succeeded/.test(status?.phase ?? ''))
      await remove(metadata.name);
  const body = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { generateName },
    spec: { ...spec, activeDeadlineSeconds },
  };
  const created = await cluster
    .request<Stored<Pod>>({ method: 'POST', url, body })
    .catch(({ message }: Error) => {
      // Without the random name, the message stays the same from look to look.
      const reason = message.replace(/(course-trial)-\w*/g, '$1');
      throw new CannotTry(`run a test Pod, because the cluster rejected it: ${reason}`);
    });
  if (!created) throw new CannotTry('run a test Pod, because the namespace is gone.');
  try {
    return await use(await awaitStart(cluster, created.metadata.name));
  } finally {
    await remove(created.metadata.name);
  }
}

/** Throws CannotTry unless a new Pod starts: on this node, or else on the one that the scheduler finds. */
export function tryNewPod(cluster: GoalCluster, nodeName?: string): Promise<undefined> {
  const containers = [{ name: 'trial', image: 'busybox', command: ['sleep', '90'] }];
  return withTrialPod(cluster, { nodeName, containers }, async () => undefined);
}

async function awaitStart(cluster: GoalCluster, name: string): Promise<Stored<Pod>> {
  let pod: Stored<Pod> | undefined;
  const hasStarted = async () => {
    pod = await cluster.get('pods', name);
    const { phase, message, conditions = [], containerStatuses = [] } = pod?.status ?? {};
    const refusal =
      phase === 'Failed' ? { message } : conditions.find((each) => each.reason === 'Unschedulable');
    if (refusal)
      throw new CannotTry(
        `run a test Pod, because no node will run it: ${refusal.message ?? phase}`,
      );
    if (!pod) throw new CannotTry('run a test Pod, because someone deleted it.');
    return containerStatuses.length > 0 && containerStatuses.every(({ state }) => state?.running);
  };
  if (await cluster.waitFor(hasStarted)) return pod!;
  const where = pod?.spec?.nodeName
    ? `didn't start on \`${pod.spec.nodeName}\``
    : "wasn't scheduled";
  throw new CannotTry(`run a test Pod, because it ${where}.`);
}

/**
 * Lets the application fail in a copy of the Pod: the container runs, and has the files that the probe names, but nothing in it
 * answers. Does this probe notice that?
 */
export async function noticesFailure(
  cluster: GoalCluster,
  pod: Stored<Pod>,
  container: Container,
  kind: 'readinessProbe' | 'livenessProbe' | 'startupProbe',
): Promise<boolean> {
  const probe = container[kind];
  if (!probe) return false;
  const failed = { ...container, command: ['sleep', '90'], args: undefined };
  const words = probe.exec?.command;
  return rememberTrial(cluster, [pod.metadata.uid, container.name, kind], () => {
    if (!words) return failsAlone(cluster, pod, failed, probe);
    return withTrialPod(cluster, copyAlone(pod, failed), async (copy) => {
      await leaveFiles(cluster, { pod, container: container.name }, { pod: copy }, words);
      const line = words.map(quoteWord).join(' ');
      const { exitCode, isConfined } = await runIn(cluster, { pod: copy }, line);
      if (exitCode === null) throw new CannotTry('test the probe, because its Pod has terminated.');
      if (exitCode === 0 && !isConfined && /\b(curl|wget|nc)\b/.test(line))
        throw new CannotTry(
          'test this probe: without bubblewrap, a program on your computer might respond to it. Use `httpGet`.',
        );
      return exitCode !== 0;
    });
  });
}

/** Starts this container without the others of its Pod, and with empty volumes to write in. Is the probe's first answer a failure? */
export function failsAlone(
  cluster: GoalCluster,
  pod: Stored<Pod>,
  container: Container,
  { exec, httpGet, tcpSocket, grpc, timeoutSeconds }: Probe,
): Promise<boolean> {
  const probe = { exec, httpGet, tcpSocket, grpc, timeoutSeconds, periodSeconds: 1 };
  return withTrialPod(cluster, copyAlone(pod, container, probe), async ({ metadata }) => {
    let hasFailed = false;
    const hasAnswered = async () => {
      hasFailed = (await cluster.list('events')).some(
        (event) => event.reason === 'Unhealthy' && event.involvedObject.uid === metadata.uid,
      );
      return hasFailed || isPodReady((await cluster.get('pods', metadata.name)) ?? {});
    };
    if (await cluster.waitFor(hasAnswered)) return hasFailed;
    throw new CannotTry("test the probe, because the kubelet isn't running it.");
  });
}

/** A file outlasts the application that has written it, and only gets old. */
async function leaveFiles(cluster: GoalCluster, from: Place, to: Place, words: readonly string[]) {
  const text = words.join(' ').replace(/"?\$\{?POD_FILES\}?"?/g, () => '$POD_FILES');
  for (const path of new Set(text.match(/(?:\$POD_FILES)?\/[\w./-]+/g))) {
    const isData = `[ -f "${path}" ] && [ ! -x "${path}" ]`;
    const read = await runIn(cluster, from, `${isData} && head -c 3000 "${path}" | base64`);
    if (read.exitCode !== 0) continue;
    if (!read.isConfined && !path.startsWith('$POD_FILES'))
      throw new CannotTry(
        `test a probe that reads \`${path}\`: without bubblewrap, that's a file on your computer.`,
      );
    const write = `mkdir -p "$(dirname "$f")"; echo '${read.output}' | base64 -d > "$f"`;
    await runIn(
      cluster,
      to,
      `f="${path}"; [ -e "$f" ] || { ${write}; touch -t 200001010000 "$f"; }`,
    );
  }
}

/** The copy can run on any node, pushes no Pod out, and touches neither the player's data nor a port of the node. */
export function copyAlone({ spec }: Pod, container: Container, readinessProbe?: Probe): PodSpec {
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
