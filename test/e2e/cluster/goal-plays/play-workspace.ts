import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { execa } from 'execa';
import { vi } from 'vitest';
import { getClusterEnvironment } from '../../../../bin/commands/cluster/environment.ts';
import { clusterTarget } from '../../../../bin/commands/own-parts.ts';
import { findCluster, type Goal, getThrowawayCluster } from '../../../../cluster/index.ts';
import { builtFile } from '../../../../grader/bundle/built-file.ts';
import { courseRoot, listSimulationParts } from '../../../../grader/index.ts';
import { createCleanEnvironment } from '../../../support/clean-environment.ts';
import { findClients, newest } from '../../../support/clients/find-clients.ts';

export const clients = await findClients(newest);
/** The exercises that a cluster can run. */
export const parts: readonly string[] = listSimulationParts(clusterTarget.id);

/** Puts kubectl and Helm on the PATH until the end of the test file. */
export function addClientsToPath(): void {
  vi.stubEnv('PATH', [clients && dirname(clients.kubectl), process.env.PATH].join(delimiter));
}

/**
 * A workspace in which goals are played, one after another. Nothing here blocks, because other
 * workspaces run their scenarios in the same process.
 */
export class PlayWorkspace {
  readonly #folder = mkdtempSync(join(tmpdir(), 'course-plays-'));
  readonly dir: string = join(this.#folder, 'my-cluster');

  private constructor(private readonly upFlags: readonly string[]) {}

  /** If `writeFiles` is given, the cluster runs on the files that it puts in the workspace. */
  static async create(writeFiles?: (dir: string) => void): Promise<PlayWorkspace> {
    const workspace = new PlayWorkspace(writeFiles ? ['--with', ...parts] : []);
    mkdirSync(join(workspace.#folder, 'home'));
    await runCourse(workspace.#folder, 'init', workspace.dir);
    writeFiles?.(workspace.dir);
    return workspace;
  }

  /** Starts the workspace's cluster, unless it's running or the goal brings its own. */
  async prepare(goal: Goal): Promise<void> {
    if (goal.throwaway || (await findCluster(this.dir))) return;
    // Otherwise, `cluster up` would report the previous goal's throwaway cluster.
    await (await getThrowawayCluster(this.dir)).remove();
    const stderr = await runCourse(this.dir, 'cluster', 'up', ...this.upFlags);
    if (stderr !== '') throw new Error(`cluster up printed a warning: ${stderr}`);
  }

  /** Returns the directory of the cluster that the goal runs on. */
  async getClusterRoot(goal: Goal): Promise<string> {
    return goal.throwaway ? (await getThrowawayCluster(this.dir)).root : this.dir;
  }

  async getEnvironment(goal: Goal): Promise<Record<string, string>> {
    const cluster = await findCluster(await this.getClusterRoot(goal));
    return { ...getClusterEnvironment(cluster!), HOME: join(this.#folder, 'home') };
  }

  /**
   * Runs a script in an empty directory, with kubectl defaulting to the goal's namespace and
   * `course` available as a command.
   */
  async runScript(goal: Goal, script: string): Promise<void> {
    const cwd = mkdtempSync(join(this.#folder, 'play-'));
    const functions = `kubectl() { command kubectl -n ${goal.name} "$@"; }
course() { (cd '${this.dir}' && '${process.execPath}' '${builtFile('course.js')}' "$@"); }`;
    writeFileSync(join(cwd, 'play.sh'), `${functions}\n${script}`);
    const env = {
      ...(await this.getEnvironment(goal)),
      HELM_NAMESPACE: goal.name,
      WORKSPACE: this.dir,
      COURSE: courseRoot,
    };
    await execa('bash', ['-e', 'play.sh'], { cwd, env, stdin: 'ignore', timeout: 120_000 });
  }

  /** Stops both clusters, and deletes all files. */
  async remove(): Promise<void> {
    await (await getThrowawayCluster(this.dir)).remove();
    if (await findCluster(this.dir)) await runCourse(this.dir, 'cluster', 'down');
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

/** Returns what the command printed to stderr. Throws if it fails. */
async function runCourse(cwd: string, ...args: string[]): Promise<string> {
  const options = {
    cwd,
    env: createCleanEnvironment(),
    extendEnv: false,
    stdin: 'ignore',
  } as const;
  return (await execa(process.execPath, [builtFile('course.js'), ...args], options)).stderr;
}
