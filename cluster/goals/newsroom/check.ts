import type { Pod, Stored } from 'course/kit';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { commandLineOf } from '../engine/pod-template.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readContainerFile, readLog } from '../engine/trials/container-exec.ts';
import { createPodCheck } from '../engine/workload-pods.ts';

const work =
  'sh -c mkdir -p "$POD_FILES/news"; while sleep 1; do echo story $(od -An -N4 -tx4 /dev/urandom) >> "$POD_FILES/news/news.log"; done';
const noTicker = 'The Pod has no running container `ticker`.';
/** The editor's lines are the clock: two new ones, and five more for the ticker's five seconds. */
const mostLines = 7;
const looks = 40;

/** The id of its present run. A sidecar can also be an init container. */
function findTicker(pod: Pod | undefined): string | undefined {
  const { containerStatuses = [], initContainerStatuses = [] } = pod?.status ?? {};
  return [...containerStatuses, ...initContainerStatuses].find(
    ({ name, state }) => name === 'ticker' && state?.running,
  )?.containerID;
}

/** Only lines that come from now on count, because a single `cat` prints the older ones. */
async function tellSilence(pod: Stored<Pod>, cluster: GoalCluster): Promise<string | undefined> {
  const run = findTicker(pod);
  if (!run) return noTicker;
  const readStories = async (): Promise<string[]> => {
    const file = await readContainerFile(cluster, { pod, container: 'editor' }, '/news/news.log');
    return file?.match(/story \w{8}/g) ?? [];
  };
  const printsNextLines = async () => {
    const known = (await readStories()).length;
    let arePrinted = false;
    await cluster.waitFor(async () => {
      const fresh = (await readStories()).slice(known);
      const log = await readLog(cluster, { pod, container: 'ticker' });
      arePrinted = fresh.length >= 2 && fresh.slice(0, 2).every((story) => log.includes(story));
      return arePrinted || fresh.length > mostLines;
    }, looks);
    return arePrinted;
  };
  // A ticker that prints only now and then can be in time once, but not again right afterwards.
  const hasPrinted = (await printsNextLines()) && (await printsNextLines());
  if (findTicker(await cluster.get('pods', pod.metadata.name)) !== run)
    return "The container `ticker` doesn't stay running.";
  return hasPrinted
    ? undefined
    : "The editor's new lines don't appear in the log of `ticker` within 5 seconds.";
}

export const check = checkRequirements({
  'Leave the command of `editor` unchanged': createPodCheck('newsroom', 1, async ({ spec }) =>
    commandLineOf(spec?.containers.find(({ name }) => name === 'editor')) === work
      ? undefined
      : 'The command of the container `editor` has changed.',
  ),
  'Add the sidecar `ticker`': createPodCheck('newsroom', 1, async (pod) =>
    findTicker(pod) ? undefined : noTicker,
  ),
  'Show each new line in its log': createPodCheck('newsroom', 1, tellSilence),
});
