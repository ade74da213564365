import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { HttpsBackend } from '../../cluster/client/https-backend.ts';
import { ClusterFolder } from '../../cluster/daemon/cluster-folder.ts';
import { findCluster, type RunningCluster } from '../../cluster/daemon/running-cluster.ts';
import { startInBackground } from '../../cluster/daemon/start-cluster.ts';
import { stopCluster } from '../../cluster/daemon/stop-cluster.ts';
import type { Certificates } from '../../cluster/servers/certificates/certificates.ts';
import type { EtcdCertificates } from '../../cluster/servers/certificates/etcd-certificates.ts';
import { ensureEtcdCertificates } from '../../cluster/servers/certificates/etcd-files.ts';
import { listDescendants } from '../../grader/sandbox/process-tree.ts';
import { reserveNetwork } from './own-network.ts';

/** A workspace for tests whose cluster really runs in the background. All that the cluster makes lies below one folder. */
export class LivingWorkspace {
  readonly #home = mkdtempSync(join(tmpdir(), 'stamina-'));
  /** The workspace's folder. */
  readonly root = join(this.#home, 'w');
  readonly #runFolders = join(this.#home, 'course');
  #cluster: RunningCluster | undefined;
  #api: ClusterClient<HttpsBackend> | undefined;
  #started: number[] = [];

  constructor() {
    mkdirSync(this.root);
    reserveNetwork(this.#home);
  }

  /** The cluster as its commands see it. */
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

  /** `course cluster up`, with the workspace's files for the exercises `own`. Gives its remarks. */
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
    this.#cluster = (await findCluster(this.root))!;
    this.#api?.backend.close();
    this.#api = new ClusterClient(new HttpsBackend(this.#cluster.apiserver, this.certificates));
    return remarks;
  }

  /** `course cluster down`. */
  async down(): Promise<void> {
    this.#noteProcesses();
    if (this.#cluster) await stopCluster(this.root);
    this.#cluster = undefined;
    this.#api?.backend.close();
  }

  /** Its processes, the daemon first, each with its command line. */
  get processes(): { readonly pid: number; readonly command: string }[] {
    const { pid } = this.cluster;
    return [pid, ...listDescendants(pid)]
      .map((each) => ({ pid: each, command: readCommand(each) }))
      .filter(({ command }) => command !== '');
  }

  /** Ends a process as `kill -9` does. All that the cluster has started by then must be gone one day. The daemon stays down until `up`. */
  async kill(pid: number): Promise<void> {
    this.#noteProcesses();
    // Its shell would start it again after a second, beside the start of `up`.
    if (pid === this.cluster.pid) process.kill(Number(readStatus(pid, 'PPid')), 'SIGKILL');
    process.kill(pid, 'SIGKILL');
    while (!hasEnded(pid)) await new Promise((resolve) => setTimeout(resolve, 5));
  }

  /** Processes that were the cluster's, and still live although they should not. */
  get survivors(): number[] {
    const wanted = new Set(this.#cluster ? this.processes.map(({ pid }) => pid) : []);
    return this.#started.filter((pid) => !wanted.has(pid) && readCommand(pid) !== '');
  }

  /** What lies in the folder for sockets and the files of Pods. */
  get runFolders(): string[] {
    return readdirSync(this.#runFolders).filter((name) => name.startsWith('course-'));
  }

  /** Stops the cluster if it runs, and removes all. */
  async remove(): Promise<void> {
    await this.down();
    rmSync(this.#home, { recursive: true, force: true });
  }

  #noteProcesses(): void {
    if (!this.#cluster) return;
    this.#started = [...new Set([...this.#started, ...this.processes.map(({ pid }) => pid)])];
  }
}

/** Its first thread can have ended while another one still holds its sockets. */
function hasEnded(pid: number): boolean {
  const state = readStatus(pid, 'State');
  return state === undefined || (state === 'Z' && readStatus(pid, 'Threads') === '1');
}

/** Undefined for a process that is gone. */
function readStatus(pid: number, field: string): string | undefined {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'latin1');
    return new RegExp(`^${field}:\\s+(\\S+)`, 'm').exec(status)?.[1];
  } catch {
    return undefined;
  }
}

/** The command line; '' for a process that has ended, even if its parent has not noticed it yet. */
function readCommand(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'latin1').replaceAll('\0', ' ');
  } catch {
    return '';
  }
}
