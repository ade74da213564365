import type { Container, Pod, Stored } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkAppsRunning, listAppPods } from '../engine/network/app-pods.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { runConfined } from '../engine/trials/container-exec.ts';

/**
 * A container and the properties that `script` printed in it: `user=1000`, and `writes=/tmp` for
 * each writable directory.
 */
interface InspectedContainer {
  readonly pod: Stored<Pod>;
  readonly container: Container;
  readonly properties: readonly string[];
}

const script =
  'echo "user=$(id -u)"; for at in / /tmp /canvas; do [ -w $at ] && echo "writes=$at"; done; :';

const checkEachContainer =
  (findViolation: (inspected: InspectedContainer) => string | false): GoalRules['check'] =>
  async (cluster) => {
    const problem = await checkAppsRunning(cluster, 'studio');
    if (problem) return problem;
    for (const pod of await listAppPods(cluster, 'studio')) {
      for (const container of [
        ...(pod.spec?.containers ?? []),
        ...(pod.spec?.initContainers ?? []),
      ]) {
        const properties =
          inferFromSpec(pod, container) ?? (await inspectContainer(cluster, pod, container.name));
        const violation = properties
          ? findViolation({ pod, container, properties })
          : t("The container `{name}` can't run a shell right now.", { name: container.name });
        if (violation) return violation;
      }
    }
    return undefined;
  };

function checkUser({ container: { name }, properties }: InspectedContainer): string | false {
  const user = properties[0]?.replace('user=', '');
  if (!user)
    return t("The container `{name}` doesn't specify a user, so its image decides.", { name });
  return user !== '1000' && t('The container `{name}` runs as user {user}.', { name, user });
}

/** Only the `painter` container needs writable directories. Sidecars don't. */
const checkWritable = ({ pod, container, properties }: InspectedContainer, path: string) => {
  const containers = pod.spec?.containers ?? [];
  const painter = containers.find(({ name }) => name === 'painter') ?? containers[0];
  return (
    container === painter &&
    !properties.includes(`writes=${path}`) &&
    t("The container `{name}` can't write to `{path}`.", { name: container.name, path })
  );
};

/**
 * The learner must run `studio` as user 1000 with a read-only root filesystem and no privilege
 * escalation, keeping `/canvas` and `/tmp` writable.
 */
export const check = checkRequirements({
  [msg('Run every container as user 1000')]: checkEachContainer(checkUser),
  // Check the spec, because containers here have a single group, so `runAsGroup` looks the same
  // from inside. In a real cluster, it would leave the volumes owned by root.
  [msg('Make group 2000 own the volumes')]: checkEachContainer((inspected) =>
    inspected.pod.spec?.securityContext?.fsGroup === 2000
      ? checkWritable(inspected, '/canvas')
      : t("The container `{name}` is in a Pod that doesn't assign its volumes to group 2000.", {
          name: inspected.container.name,
        }),
  ),
  [msg('Make the root filesystem read-only')]: checkEachContainer(
    ({ container, properties }) =>
      properties.includes('writes=/') &&
      t('The container `{name}` can write to its root filesystem.', { name: container.name }),
  ),
  [msg('Prevent privilege escalation')]: checkEachContainer(
    ({ container }) =>
      container.securityContext?.allowPrivilegeEscalation !== false &&
      t('The container `{name}` is allowed to gain more privileges.', { name: container.name }),
  ),
  [msg('Keep `/tmp` writable for the painter')]: checkEachContainer((inspected) =>
    checkWritable(inspected, '/tmp'),
  ),
});

/**
 * Derives the properties of a finished init container from its spec, because it can't run the
 * script. Returns undefined for any other container.
 */
function inferFromSpec({ spec }: Pod, container: Container): string[] | undefined {
  if (!spec?.initContainers?.includes(container) || container.restartPolicy === 'Always')
    return undefined;
  const { runAsUser = spec.securityContext?.runAsUser, readOnlyRootFilesystem } =
    container.securityContext ?? {};
  return [`user=${runAsUser ?? ''}`, ...(readOnlyRootFilesystem ? [] : ['writes=/'])];
}

function inspectContainer(
  cluster: GoalCluster,
  pod: Stored<Pod>,
  container: string,
): Promise<string[] | undefined> {
  return cacheTrial(cluster, [pod.metadata.uid, container], async () => {
    const subject = t("a container's privileges");
    const { exitCode, output } = await runConfined(cluster, { pod, container }, script, subject);
    return exitCode === 0 ? output.split('\n') : undefined;
  });
}
