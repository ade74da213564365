import { resolve } from 'node:path';
import { findCluster, type RunningCluster } from '../../../cluster/index.ts';
import { courseVersion, MachineFault } from '../../../grader/index.ts';
import { findWorkspace, quotePath } from '../../learner/workspace.ts';
import { UsageError } from '../../usage-error.ts';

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

/** The cluster of this workspace. Throws UsageError when it does not run. */
export async function requireCluster(options: ClusterOptions): Promise<RunningCluster> {
  const cluster = await findCluster(findRoot(options)).catch((error) => {
    throw aimFault(error, options);
  });
  if (cluster) return cluster;
  throw new UsageError(
    'Your cluster does not run.',
    aimCommands('Start it: npx course cluster up', options),
  );
}
