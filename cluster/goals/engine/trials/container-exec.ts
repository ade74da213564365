// Lets checks run commands and read files and logs in running containers. Requires real machines.
import type { Pod, Stored } from 'course/kit';
import { suggestIsolationBriefly } from '../../../../grader/hosting.ts';
import { t } from '../../../../text/messages.ts';
import type { ContainerResponse, GoalCluster } from '../goal-cluster.ts';
import { CannotTestError } from './cannot-test.ts';

/** A container in a Pod. Defaults to the first one. */
export interface ContainerRef {
  readonly pod: Stored<Pod>;
  readonly container?: string;
}

/**
 * Runs a script with `sh`, like `kubectl exec`. Prefix volume paths with `$POD_FILES` so that they
 * also work without bubblewrap.
 */
export function runInContainer(
  cluster: GoalCluster,
  target: ContainerRef,
  script: string,
): Promise<ContainerResponse> {
  return accessContainer(cluster, target, ['sh', '-c', script]);
}

/**
 * Runs a script that's only meaningful in an isolated container, such as one that prints its user.
 * `subject` completes the message "The check can't test ...".
 */
export async function runConfined(
  cluster: GoalCluster,
  target: ContainerRef,
  script: string,
  subject: string,
): Promise<ContainerResponse> {
  if (!(await runInContainer(cluster, target, ':')).isConfined)
    throw new CannotTestError(
      t("The check can't test {subject} without bubblewrap. {advice}", {
        subject,
        advice: suggestIsolationBriefly(),
      }),
    );
  return runInContainer(cluster, target, script);
}

/** Reads a file in a volume from inside the container. Returns undefined if it's unreadable. */
export async function readContainerFile(
  cluster: GoalCluster,
  target: ContainerRef,
  path: string,
): Promise<string | undefined> {
  const { exitCode, output } = await runInContainer(cluster, target, `cat "$POD_FILES${path}"`);
  return exitCode === 0 ? output : undefined;
}

/** Returns the last log lines of the container's current or most recent run. */
export async function readLog(cluster: GoalCluster, target: ContainerRef): Promise<string> {
  return (await accessContainer(cluster, target)).output;
}

/** An HTTP response. The status is 0 if the server didn't respond. */
export interface CurlResponse {
  readonly status: number;
  readonly body: string;
}

/**
 * Sends a real request from a container, using `curl` with these extra options. The server sees the
 * request and may log it.
 */
export async function curlFrom(
  cluster: GoalCluster,
  target: ContainerRef,
  url: string,
  ...options: readonly string[]
): Promise<CurlResponse> {
  const curl = ['curl', '-s', '-m', '3', '-w', '\\n%{http_code}', ...options, url];
  const { output } = await accessContainer(cluster, target, curl);
  const [, body = '', status = 0] = /^(.*)\n(\d+)$/s.exec(output) ?? [];
  return { status: Number(status), body };
}

function accessContainer(
  cluster: GoalCluster,
  { pod: { metadata, spec }, container = spec?.containers[0]?.name ?? '' }: ContainerRef,
  command?: readonly string[],
): Promise<ContainerResponse> {
  const { name, namespace = '', uid } = metadata;
  const at = { node: spec?.nodeName ?? '', namespace, pod: name, uid, container };
  return cluster.connection.accessContainer!({ at, command });
}
