import { delimiter, resolve } from 'node:path';
import {
  findCluster,
  type RunningCluster,
  type ThrowawayCluster,
  throwawayOf,
} from '../../../cluster/index.ts';
import { courseVersion, MachineFault } from '../../../grader/index.ts';
import { findWorkspace, quotePath } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';

/** How a command says whose cluster it means. */
export interface ClusterOptions {
  readonly workspace?: string;
}

/** The folder of the workspace that one is in. Throws UsageError. */
export function findRoot({ workspace }: ClusterOptions): string {
  return findWorkspace({ from: process.cwd(), flag: workspace, courseVersion }).dir;
}

/** The text with commands that reach the same cluster. Without the workspace that was named, they would reach another one. */
export function aimCommands(text: string, { workspace }: ClusterOptions): string {
  if (workspace === undefined) return text;
  const here = process.cwd();
  const named = ` --workspace ${quotePath(resolve(here, workspace), here)}`;
  return text.replace(/npx course (cluster [a-z]+|scene|built)/g, (command) => command + named);
}

/** An error whose advice reaches the same cluster. */
export function aimFault(error: Error, options: ClusterOptions): Error {
  if (!(error instanceof MachineFault)) return error;
  return new UsageError(error.what, aimCommands(error.fix, options));
}

/**
 * The throwaway cluster of a goal, while it runs: commands reach it then, and say so. Throws UsageError in a shell of one that is
 * gone, where a command must not reach the learner's own cluster by surprise.
 */
export async function findThrowaway(
  options: ClusterOptions,
): Promise<ThrowawayCluster | undefined> {
  const throwaway = await throwawayOf(findRoot(options));
  const first = process.env.KUBECONFIG?.split(delimiter)[0];
  const isItsShell = process.env.KUBECONFIG === throwaway.kubeconfig;
  if (await throwaway.isRunning()) {
    const elsewhere =
      first !== undefined && first !== throwaway.kubeconfig && first !== throwaway.link
        ? 'To use kubectl with it, open a new `npx course cluster shell`.\n'
        : '';
    printText(
      `This is the throwaway cluster for the "${throwaway.goal}" goal, not your own cluster.\n${elsewhere}`,
      process.stderr,
    );
    return throwaway;
  }
  if (!isItsShell) return undefined;
  throw new UsageError(
    "This shell was connected to a goal's throwaway cluster, which no longer exists.",
    'To connect to your own cluster, run: KUBECONFIG= npx course cluster shell',
  );
}

/** The folder of the cluster that commands reach. Throws UsageError. */
export async function findClusterRoot(options: ClusterOptions): Promise<string> {
  return (await findThrowaway(options))?.root ?? findRoot(options);
}

/** The cluster that commands reach, or the one of `root`. Throws UsageError when it does not run. */
export async function requireCluster(
  options: ClusterOptions,
  root?: string,
): Promise<RunningCluster> {
  const cluster = await findCluster(root ?? (await findClusterRoot(options))).catch((error) => {
    throw aimFault(error, options);
  });
  if (cluster) return cluster;
  throw new UsageError(
    "Your cluster isn't running.",
    aimCommands('To start it, run: npx course cluster up', options),
  );
}
