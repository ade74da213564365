// What a check can do inside of a running container. It needs real machines.
import type { Pod, Stored } from 'course/kit';
import type { GoalCluster, InsideAnswer } from '../goal-cluster.ts';
import { CannotTry } from './cannot-try.ts';

/** A container of a Pod; without a name, the first. */
export interface Place {
  readonly pod: Stored<Pod>;
  readonly container?: string;
}

/** Runs a script with `sh`, as `kubectl exec` would. The path of a volume begins with `$POD_FILES`, for computers without bubblewrap. */
export function runIn(cluster: GoalCluster, place: Place, script: string): Promise<InsideAnswer> {
  return reach(cluster, place, ['sh', '-c', script]);
}

/** The same for what only a confined container can show, such as its user. `what` ends the sentence "The check cannot try …". */
export async function runConfined(
  cluster: GoalCluster,
  place: Place,
  script: string,
  what: string,
): Promise<InsideAnswer> {
  if (!(await runIn(cluster, place, ':')).isConfined)
    throw new CannotTry(
      `test ${what} without bubblewrap. \`npx course doctor\` explains how to install it.`,
    );
  return runIn(cluster, place, script);
}

/** A file of a volume as the container sees it; undefined if it cannot read it. */
export async function readFileIn(
  cluster: GoalCluster,
  place: Place,
  path: string,
): Promise<string | undefined> {
  const { exitCode, output } = await runIn(cluster, place, `cat "$POD_FILES${path}"`);
  return exitCode === 0 ? output : undefined;
}

/** The last lines of the container's present or last run. */
export async function readLog(cluster: GoalCluster, place: Place): Promise<string> {
  return (await reach(cluster, place)).output;
}

/** What a server has answered. The status is 0 if none has. */
export interface Reply {
  readonly status: number;
  readonly body: string;
}

/** Really calls a URL from a container, with `curl` and these further options. The server sees the call, and can log it. */
export async function callFrom(
  cluster: GoalCluster,
  place: Place,
  url: string,
  ...options: readonly string[]
): Promise<Reply> {
  const curl = ['curl', '-s', '-m', '3', '-w', '\\n%{http_code}', ...options, url];
  const { output } = await reach(cluster, place, curl);
  const [, body = '', status = 0] = /^(.*)\n(\d+)$/s.exec(output) ?? [];
  return { status: Number(status), body };
}

async function reach(
  cluster: GoalCluster,
  { pod: { metadata, spec }, container = spec?.containers[0]?.name ?? '' }: Place,
  command?: readonly string[],
): Promise<InsideAnswer> {
  const { name, namespace = '', uid } = metadata;
  const at = { node: spec?.nodeName ?? '', namespace, pod: name, uid, container };
  const answer = await cluster.connection.inside?.({ at, command });
  if (answer) return answer;
  throw new CannotTry(
    'run a command in a Pod, because this cluster was started by an older version of the course. Run `npx course cluster down`, then `npx course cluster up`.',
  );
}
