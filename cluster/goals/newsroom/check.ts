import type { Pod, Stored } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { commandLineOf } from '../engine/pod-template.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readContainerFile, readLog } from '../engine/trials/container-exec.ts';
import { createPodCheck } from '../engine/workload-pods.ts';

const editorCommand =
  'sh -c mkdir -p "$POD_FILES/news"; while sleep 1; do echo story $(od -An -N4 -tx4 /dev/urandom) >> "$POD_FILES/news/news.log"; done';
const noTickerMessage = msg('The Pod has no running container `ticker`.');
/**
 * The editor writes one line per second, so lines measure time: two new lines, plus five for the
 * ticker's five-second limit.
 */
const maxLines = 7;
const maxPolls = 40;

/**
 * Returns the container ID of the ticker's current run. A sidecar may also be an init container.
 */
function findTickerId(pod: Pod | undefined): string | undefined {
  const { containerStatuses = [], initContainerStatuses = [] } = pod?.status ?? {};
  return [...containerStatuses, ...initContainerStatuses].find(
    ({ name, state }) => name === 'ticker' && state?.running,
  )?.containerID;
}

/**
 * Checks that the ticker keeps printing new lines. Older lines don't count, because a single `cat`
 * would print those.
 */
async function checkTickerOutput(
  pod: Stored<Pod>,
  cluster: GoalCluster,
): Promise<string | undefined> {
  const tickerId = findTickerId(pod);
  if (!tickerId) return t(noTickerMessage);
  const readStories = async (): Promise<string[]> => {
    const file = await readContainerFile(cluster, { pod, container: 'editor' }, '/news/news.log');
    return file?.match(/story \w{8}/g) ?? [];
  };
  const printsNextLines = async () => {
    const existingCount = (await readStories()).length;
    let arePrinted = false;
    await cluster.waitFor(async () => {
      const newLines = (await readStories()).slice(existingCount);
      const log = await readLog(cluster, { pod, container: 'ticker' });
      arePrinted =
        newLines.length >= 2 && newLines.slice(0, 2).every((story) => log.includes(story));
      return arePrinted || newLines.length > maxLines;
    }, maxPolls);
    return arePrinted;
  };
  // Check twice in a row, because a ticker that only prints occasionally could be on time once.
  const hasPrinted = (await printsNextLines()) && (await printsNextLines());
  if (findTickerId(await cluster.get('pods', pod.metadata.name)) !== tickerId)
    return t("The container `ticker` doesn't stay running.");
  return hasPrinted
    ? undefined
    : t("The editor's new lines don't appear in the log of `ticker` within 5 seconds.");
}

/**
 * The learner must add a sidecar `ticker` that streams the `editor` container's log file to its own
 * log.
 */
export const check = checkRequirements({
  [msg('Leave the command of `editor` unchanged')]: createPodCheck(
    'newsroom',
    1,
    async ({ spec }) =>
      commandLineOf(spec?.containers.find(({ name }) => name === 'editor')) === editorCommand
        ? undefined
        : t('The command of the container `editor` has changed.'),
  ),
  [msg('Add the sidecar `ticker`')]: createPodCheck('newsroom', 1, async (pod) =>
    findTickerId(pod) ? undefined : t(noTickerMessage),
  ),
  [msg('Show each new line in its log')]: createPodCheck('newsroom', 1, checkTickerOutput),
});
