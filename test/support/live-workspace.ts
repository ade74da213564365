import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { HttpsBackend } from '../../cluster/client/https-backend.ts';
import { ClusterFolder } from '../../cluster/daemon/cluster-folder.ts';
import type { StopOptions } from '../../cluster/daemon/lock-holder.ts';
import { findCluster, type RunningCluster } from '../../cluster/daemon/running-cluster.ts';
import { startInBackground } from '../../cluster/daemon/start-cluster.ts';
import { stopCluster } from '../../cluster/daemon/stop-cluster.ts';
import type { Certificates } from '../../cluster/servers/certificates/certificates.ts';
import type { EtcdCertificates } from '../../cluster/servers/certificates/etcd-certificates.ts';
import { ensureEtcdCertificates } from '../../cluster/servers/certificates/etcd-files.ts';
import { builtFile } from '../../grader/bundle/built-file.ts';
import { listDescendants } from '../../grader/sandbox/process-tree.ts';
import { reserveNetwork } from './own-network.ts';

/**
 * A test workspace with a live cluster running in the background. All of the cluster's files are
 * under one temporary directory.
 */
export class LiveWorkspace {
  readonly #home = mkdtempSync(join(tmpdir(), 'stamina-'));
  /** The workspace directory. */
  readonly root = join(this.#home, 'w');
  readonly #runFolders = join(this.#home, 'course');
  #cluster: RunningCluster | undefined;
  #api: ClusterClient<HttpsBackend> | undefined;
  #seenPids: number[] = [];

  constructor() {
    mkdirSync(this.root);
    reserveNetwork(this.#home);
  }

  /** The cluster, as the CLI commands see it. */
  get cluster(): RunningCluster {
    return this.#cluster!;
  }

  get api(): ClusterClient {
    return this.#api!;
  }

  get certificates(): Certificates {
    return new ClusterFolder(this.root).readSettings()!.certificates;
  }

  get etcdCertificates(): EtcdCertificates {
    return ensureEtcdCertificates(new ClusterFolder(this.root).etcd, Date.now());
  }

  /**
   * Does what `course cluster up` does, using the workspace's files for the exercises in `own`.
   * Returns the startup notices.
   */
  async up(own: readonly string[] = []): Promise<readonly string[]> {
    const before = process.env.XDG_STATE_HOME;
    process.env.XDG_STATE_HOME = this.#home;
    let remarks: readonly string[];
    try {
      ({ remarks } = await startInBackground({ root: this.root, own }));
    } finally {
      if (before === undefined) delete process.env.XDG_STATE_HOME;
      else process.env.XDG_STATE_HOME = before;
    }
    await this.#connect();
    return remarks;
  }

  /**
   * Runs `course cluster up` with another build of bubblewrap. Pods ignore our PATH, so this binds
   * it over the system's in a private mount namespace, which needs root.
   */
  async upWithBubblewrap(program: string): Promise<void> {
    await this.upInMountNamespace('mount --bind "$0" /usr/bin/bwrap', program);
  }

  /** Runs `course cluster up` in a private mount namespace, after a script whose `$0` is `arg`. */
  async upInMountNamespace(setup: string, arg: string, node = process.execPath): Promise<void> {
    const script = `set -e\n${setup}\nexec "$@"`;
    const up = [node, builtFile('course.js'), 'cluster', 'up', '--allow-unisolated'];
    await execa('unshare', ['--mount', 'sh', '-c', script, arg, ...up], {
      cwd: this.root,
      env: { XDG_STATE_HOME: this.#home },
    });
    await this.#connect();
  }

  /** Does what `course cluster down` does. */
  async down(options?: StopOptions): Promise<void> {
    this.#recordProcesses();
    if (this.#cluster) await stopCluster(this.root, options);
    this.#cluster = undefined;
    this.#api?.backend.close();
  }

  /** The cluster's processes and their command lines, daemon first. */
  get processes(): { readonly pid: number; readonly command: string }[] {
    const { pid } = this.cluster;
    return [pid, ...listDescendants(pid)]
      .map((each) => ({ pid: each, command: readCommand(each) }))
      .filter(({ command }) => command !== '');
  }

  /**
   * Kills a process with SIGKILL, after recording the cluster's current processes for `leakedPids`.
   * A killed daemon stays down until `up`.
   */
  async kill(pid: number): Promise<void> {
    this.#recordProcesses();
    // Kill the daemon's parent shell too. It would restart the daemon after a second and race with
    // `up`.
    if (pid === this.cluster.pid) process.kill(Number(readStatus(pid, 'PPid')), 'SIGKILL');
    process.kill(pid, 'SIGKILL');
    while (!hasExited(pid)) await new Promise((resolve) => setTimeout(resolve, 5));
  }

  /** Leaked processes: those that once belonged to the cluster and should have exited. */
  get leakedPids(): number[] {
    const current = new Set(this.#cluster ? this.processes.map(({ pid }) => pid) : []);
    return this.#seenPids.filter((pid) => !current.has(pid) && readCommand(pid) !== '');
  }

  /** The runtime directories, which hold sockets and Pod files. */
  get runFolders(): string[] {
    return readdirSync(this.#runFolders).filter((name) => name.startsWith('course-'));
  }

  /** Stops the cluster if it's running, and deletes all files. */
  async remove(): Promise<void> {
    await this.down({ force: true });
    rmSync(this.#home, { recursive: true, force: true });
  }

  async #connect(): Promise<void> {
    this.#cluster = (await findCluster(this.root))!;
    this.#api?.backend.close();
    this.#api = new ClusterClient(new HttpsBackend(this.#cluster.apiserver, this.certificates));
  }

  #recordProcesses(): void {
    if (!this.#cluster) return;
    this.#seenPids = [...new Set([...this.#seenPids, ...this.processes.map(({ pid }) => pid)])];
  }
}

/**
 * Also checks the thread count, because the main thread may be a zombie while another thread still
 * holds the sockets.
 */
export function hasExited(pid: number): boolean {
  const state = readStatus(pid, 'State');
  return state === undefined || (state === 'Z' && readStatus(pid, 'Threads') === '1');
}

/** Returns a field of /proc/PID/status, or undefined if the process is gone. */
function readStatus(pid: number, field: string): string | undefined {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'latin1');
    return new RegExp(`^${field}:\\s+(\\S+)`, 'm').exec(status)?.[1];
  } catch {
    return undefined;
  }
}

/** Returns the command line, or '' if the process has exited, even if it hasn't been reaped yet. */
function readCommand(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'latin1').replaceAll('\0', ' ');
  } catch {
    return '';
  }
}
