// The second stage: the shop really runs version 2, and the release pins it.
import type { Container, EnsuredImage, ImageRequest, StoredImage } from 'course/kit';
import { stringify } from 'yaml';
import type { Call, CallSummary } from '#scene';
import { t } from '../../../text/messages.ts';
import { getToysDigest } from '../../runtime/images/toys-image.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { listRevisions } from '../engine/releases.ts';
import { fetchPage } from '../engine/trials/app-checks.ts';
import { listReadyPods } from '../engine/workload-pods.ts';
import { checkRelease, name, publishValues } from './release.ts';

type EnsureCall = Call<[readonly StoredImage[], ImageRequest], EnsuredImage>;

const wantedPage = 'Toy shop, version 2.';

const decisions: Decisions<EnsureCall> = {
  exercise: 'kubelet/image-store',
  listens: ['ensureImage'],
  about: 'course-toys',
  summarize: async (calls) => [
    summarizeImage(
      calls,
      `:2@${getToysDigest('1')}`,
      t('Your `fullName` has to drop the tag, so this name still means version 1.'),
    ),
    summarizeImage(calls, ':2', t('Without a digest, your code asked what the tag points to.')),
    summarizeImage(
      calls,
      `@${getToysDigest('2')}`,
      t('This name always leads to version 2, wherever the tag moves.'),
    ),
  ],
};

export const versionStage: StageRules = {
  async prepare(cluster) {
    const [release] = await listRevisions(cluster, name);
    await publishValues(cluster, stringify(release?.config ?? {}));
  },
  check: checkVersion,
  decisions,
};

/** The page and the node must both report version 2, and everything from the first stage must last. */
export async function checkVersion(cluster: GoalCluster): Promise<string | undefined> {
  const rolloutProblem = await checkRunning(cluster, name);
  // Lost values explain more than the rollout that they stall.
  if (rolloutProblem) return (await checkRelease(cluster)) ?? rolloutProblem;
  for (const pod of await listReadyPods(cluster, name)) {
    const page = (await fetchPage(cluster, pod))?.body.trim();
    if (!page)
      return t("The Pod `{pod}` is ready, but it isn't serving a web page.", {
        pod: pod.metadata.name,
      });
    if (page !== wantedPage) return t('The shop says: `{page}`', { page });
    const status = pod.status?.containerStatuses?.find((each) => each.name === 'shop');
    if (!status?.imageID?.endsWith(`@${getToysDigest('2')}`))
      return t("The Pod's `imageID` isn't that of version 2.");
  }
  return checkRelease(cluster, checkPinned);
}

function checkPinned({ image = '' }: Container): string | undefined {
  if (image.endsWith(`@${getToysDigest('2')}`)) return undefined;
  return t('Version 2 is running, but tomorrow `{image}` could mean another build.', {
    image: nameDigest(image),
  });
}

/** Describes the first call for an image, which is the one that may pull it. */
function summarizeImage(
  calls: readonly EnsureCall[],
  imageEnd: string,
  meaning: string,
): CallSummary | undefined {
  const call = calls.find(({ args: [, { image }] }) => image.endsWith(imageEnd));
  return (
    call && {
      asked: `ensureImage(${nameDigest(call.args[1].image)})`,
      answered: nameDigest(`${call.result.outcome} ${call.result.digest}`),
      meaning,
    }
  );
}

function nameDigest(text: string): string {
  return text.replace(/sha256:\w+/, (digest) => {
    const version = (['1', '2'] as const).find((each) => getToysDigest(each) === digest);
    return version ? t('<digest of version {version}>', { version }) : digest;
  });
}
