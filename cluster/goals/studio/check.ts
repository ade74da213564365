import type { Container, Pod, Stored } from 'course/kit';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkAppsRunning, listAppPods } from '../engine/network/app-pods.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { runConfined } from '../engine/trials/container-exec.ts';

/** A container, with what it has said of itself: `user=1000`, and `writes=/tmp` for each folder where it can. */
interface Seen {
  readonly pod: Stored<Pod>;
  readonly container: Container;
  readonly facts: readonly string[];
}

const script =
  'echo "user=$(id -u)"; for at in / /tmp /canvas; do [ -w $at ] && echo "writes=$at"; done; :';

const ofEach =
  (tell: (seen: Seen) => string | false): GoalRules['check'] =>
  async (cluster) => {
    const problem = await checkAppsRunning(cluster, 'studio');
    if (problem) return problem;
    for (const pod of await listAppPods(cluster, 'studio'))
      for (const container of [
        ...(pod.spec?.containers ?? []),
        ...(pod.spec?.initContainers ?? []),
      ]) {
        const facts =
          readEnded(pod, container) ?? (await askContainer(cluster, pod, container.name));
        const fault = facts ? tell({ pod, container, facts }) : "can't run a shell right now";
        if (fault) return `The container \`${container.name}\` ${fault}.`;
      }
    return undefined;
  };

/** A helper beside the painter needs no place to write. */
const cannotWrite = ({ pod, container, facts }: Seen, path: string) => {
  const all = pod.spec?.containers ?? [];
  const painter = all.find(({ name }) => name === 'painter') ?? all[0];
  return container === painter && !facts.includes(`writes=${path}`) && `can't write to \`${path}\``;
};

export const check = checkRequirements({
  'Run every container as user 1000': ofEach(
    ({ facts }) => facts[0] !== 'user=1000' && `runs as ${facts[0]?.replace('=', ' ')}`,
  ),
  // With one group for each container, `runAsGroup` looks the same from inside. In a real cluster, it leaves the volumes to root.
  'Make group 2000 own the volumes': ofEach((seen) =>
    seen.pod.spec?.securityContext?.fsGroup === 2000
      ? cannotWrite(seen, '/canvas')
      : "is in a Pod that doesn't assign its volumes to group 2000",
  ),
  'Make the root filesystem read-only': ofEach(
    ({ facts }) => facts.includes('writes=/') && 'can write to its root filesystem',
  ),
  'Prevent privilege escalation': ofEach(
    ({ container }) =>
      container.securityContext?.allowPrivilegeEscalation !== false &&
      'is allowed to gain more privileges',
  ),
  'Keep `/tmp` writable for the painter': ofEach((seen) => cannotWrite(seen, '/tmp')),
});

/** An init container that has ended cannot answer, so its fields do. Undefined for each other container. */
function readEnded({ spec }: Pod, container: Container): string[] | undefined {
  if (!spec?.initContainers?.includes(container) || container.restartPolicy === 'Always')
    return undefined;
  const { runAsUser = spec.securityContext?.runAsUser, readOnlyRootFilesystem } =
    container.securityContext ?? {};
  return [
    `user=${runAsUser ?? '(image default)'}`,
    ...(readOnlyRootFilesystem ? [] : ['writes=/']),
  ];
}

function askContainer(
  cluster: GoalCluster,
  pod: Stored<Pod>,
  container: string,
): Promise<string[] | undefined> {
  return cacheTrial(cluster, [pod.metadata.uid, container], async () => {
    const what = "a container's privileges";
    const { exitCode, output } = await runConfined(cluster, { pod, container }, script, what);
    return exitCode === 0 ? output.split('\n') : undefined;
  });
}
