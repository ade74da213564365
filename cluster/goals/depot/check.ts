import { msg, t } from '../../../text/messages.ts';
import { commandLineOf } from '../engine/pod-template.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readContainerFile } from '../engine/trials/container-exec.ts';
import { checkClaim, findClaimAt } from '../engine/volume-claims.ts';
import { createPodCheck } from '../engine/workload-pods.ts';

const container = 'keeper';
const expectedCommand =
  'sh -c mkdir -p "$POD_FILES/data"; echo "$HOSTNAME" >> "$POD_FILES/data/book.txt"; cat "$POD_FILES/data/book.txt"; exec sleep 86400';

/**
 * The learner must mount a new claim in `depot` and replace the Pod to show that its data survives.
 */
export const check = checkRequirements({
  [msg('Create the 200Mi claim `book`')]: (cluster) => checkClaim(cluster, 'book', '200Mi'),
  [msg('Mount the claim at `/data`')]: createPodCheck('depot', 1, async (pod) =>
    findClaimAt(pod, '/data', container) === 'book'
      ? undefined
      : t("In the container `keeper`, `/data` isn't mounted from the claim `book`."),
  ),
  [msg('Replace the Pod without losing the book')]: createPodCheck(
    'depot',
    1,
    async (pod, cluster) => {
      if (
        commandLineOf(pod.spec?.containers.find(({ name }) => name === container)) !==
        expectedCommand
      )
        return t('The command of the container `keeper` has changed.');
      const book = await readContainerFile(cluster, { pod, container }, '/data/book.txt');
      const names: string[] = book?.match(/^depot-\S+$/gm) ?? [];
      if (!names.includes(pod.metadata.name)) return t("The running Pod hasn't signed the book.");
      return new Set(names).size > 1
        ? undefined
        : t('The book only contains the name of the running Pod.');
    },
  ),
});
