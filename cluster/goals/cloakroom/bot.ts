// The bot's program is cluster/runtime/shim/api-clients/bot.ts.
import type { Pod, Stored } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { runsProgram } from '../engine/outage/api-clients.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { serviceAccountUser } from '../engine/trials/permissions.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

export const namespace = 'cloakroom';
export const botUser = serviceAccountUser(namespace, 'bot');
export const botImage = 'course-bot';

/** What the bot logged about one round of requests. */
export interface Round {
  /** The user and the Pod that its token names. */
  readonly user: string | undefined;
  readonly pod: string | undefined;
  /** One line for each request, such as `403 GET /api/…`. */
  readonly responses: readonly string[];
}

/** Returns the last complete round in a Pod's log. */
export async function readRound(
  cluster: GoalCluster,
  pod: Stored<Pod>,
): Promise<Round | undefined> {
  const rounds = (await readLog(cluster, { pod })).split(/^Round /m).slice(1);
  return rounds.map(parseRound).findLast(({ responses }) => responses.length === 4);
}

/** Checks that the bot runs with its own Pod's token, and that every status code is expected. */
export async function checkBot(
  cluster: GoalCluster,
  expectedCodes: readonly string[],
): Promise<string | undefined> {
  if (!(await cluster.get('deployments', 'bot')))
    return suggestRestart(cluster, t('There is no Deployment `{name}`.', { name: 'bot' }));
  const problem = await checkRunning(cluster, 'bot');
  if (problem) return problem;
  const [pod] = await listReadyPods(cluster, 'bot');
  if (pod && !runsProgram(pod, botImage))
    return t('The code of the program `{name}` has changed.', { name: 'bot' });
  const round = pod && (await readRound(cluster, pod));
  if (!round) return t('Waiting for the bot to log its requests.');
  if (round.user !== botUser) return t("The bot's token doesn't belong to the account `bot`.");
  if (round.pod !== pod.metadata.name) return t("The bot's token isn't bound to its Pod.");
  const line = round.responses.find((each) => !expectedCodes.includes(each.slice(0, 3)));
  return line && t("The bot's log says: `{line}`", { line });
}

function parseRound(text: string): Round {
  return {
    user: /^ +sub: (.*)/m.exec(text)?.[1],
    pod: /^ +pod: (.*)/m.exec(text)?.[1],
    responses: text.match(/^\S{3} [A-Z]+ \/.*/gm) ?? [],
  };
}
