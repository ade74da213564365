import { existsSync, mkdirSync, readFileSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import { courseVersion, MachineFault } from '../../grader/index.ts';
import { type Certificates, createCertificates } from '../servers/certificates/certificates.ts';
import { createDeadEndKubeconfig, isDeadEnd } from '../servers/certificates/dead-end.ts';
import { readJson } from '../supervisor/store/read-json.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import type { FileIdentity } from './file-identity.ts';

const format = 'course/cluster/v1';

/** The settings that a cluster keeps across restarts, separate from its state. */
export interface ClusterSettings {
  readonly format: typeof format;
  readonly nodes: number;
  /** Selects the cluster's IP ranges. Older clusters don't store one and use network 0. */
  readonly network?: number;
  /**
   * The cluster's name in the kubeconfig, which is its workspace's original name. Missing in older
   * clusters.
   */
  readonly name?: string;
  /** The ports that the cluster last listened on. Reusing them keeps open shells working. */
  readonly ports: {
    readonly apiserver?: number;
    readonly etcd?: readonly [number, number, number];
  };
  /** A second user, who starts without any roles. */
  readonly user: { readonly name: string; readonly token: string };
  readonly certificates: Certificates;
  /** Where the cluster's directory was when it last started. Missing in older clusters. */
  readonly place?: FileIdentity;
}

/**
 * A workspace's cluster directory, `.course/cluster`, which holds the settings, kubeconfig, state
 * and log.
 */
export class ClusterFolder {
  readonly path: string;

  constructor(private readonly root: string) {
    this.path = join(root, '.course', 'cluster');
  }

  /** The name that a new cluster in this workspace gets in the kubeconfig. */
  get name(): string {
    return basename(this.root);
  }

  get kubeconfig(): string {
    return join(this.path, 'kubeconfig');
  }

  /** The kubeconfig for a real kube-apiserver that runs on this cluster's etcd. */
  get realKubeconfig(): string {
    return join(this.path, 'real.kubeconfig');
  }

  /**
   * Returns undefined if there is no kubeconfig, or only a placeholder that points to no cluster.
   */
  readKubeconfig(): string | undefined {
    const text = existsSync(this.kubeconfig) ? readFileSync(this.kubeconfig, 'utf8') : undefined;
    return text === undefined || isDeadEnd(text) ? undefined : text;
  }

  /** CURL_HOME for the cluster's shell. */
  get curlHome(): string {
    return join(this.path, 'curl');
  }

  /** The daemon's log file. */
  get log(): string {
    return join(this.path, 'log');
  }

  /** The directory with etcd's certificates and keys. */
  get etcd(): string {
    return join(this.path, 'etcd');
  }

  get state(): string {
    return join(this.path, 'state');
  }

  /** The directory that records how far the learner is in a goal with stages. */
  get stages(): string {
    return join(this.path, 'stages');
  }

  /** The file in which the nodes' container runtimes save their state. */
  get runtimeState(): string {
    return join(this.path, 'containers.json');
  }

  /**
   * The lock file, which identifies the process that is starting, running, stopping or deleting the
   * cluster.
   */
  get lockFile(): string {
    return join(this.path, 'claim');
  }

  /** A marker file that exists from the moment the cluster counts as deleted until its files are. */
  get deletionMarker(): string {
    return join(this.path, 'deleting');
  }

  /**
   * Returns the directory that backs a node's `/var/log/pods`. Like a disk, it survives a restart
   * of the machine.
   */
  logsOf(node: string): string {
    return join(this.nodes, node, 'var', 'log', 'pods');
  }

  /** Returns the directory for a node's `emptyDir` volumes, with one subdirectory per Pod UID. */
  emptyDirsOf(node: string): string {
    return join(this.nodes, node, 'var', 'lib', 'kubelet', 'pods');
  }

  /** The file that lists the commands of the Pods that were evicted for filling the disk. */
  get diskEvictions(): string {
    return join(this.path, 'disk-evictions.json');
  }

  /** The nodes' disks, with one subdirectory per node. */
  get nodes(): string {
    return join(this.path, 'nodes');
  }

  /** The directory that backs `hostPath` volumes and persistent volumes. */
  get disk(): string {
    return join(this.path, 'disk');
  }

  /** The add-ons' data, with one subdirectory per add-on. */
  get addons(): string {
    return join(this.path, 'addons');
  }

  /** What the learner's files have printed. */
  get console(): string {
    return join(this.path, 'console');
  }

  /** A marker file that exists if the cluster enforced NetworkPolicies when it last ran. */
  get policyMarker(): string {
    return join(this.path, 'enforces-policies');
  }

  /**
   * The file that lists the exercises for which the cluster has used the learner's file since it
   * was started. After a crash, these are the files to grade again.
   */
  get ownParts(): string {
    return join(this.path, 'own-parts.json');
  }

  /** Lists the exercises in `ownParts`. Their files may no longer pass. */
  readOwnParts(): string[] {
    return (readJson(this.ownParts) as string[] | undefined) ?? [];
  }

  /** The file that describes the daemon that is currently running. */
  get running(): string {
    return join(this.path, 'running.json');
  }

  /**
   * Reads the settings. Returns undefined if there are none, or if they're corrupt, in which case
   * the file is renamed. Throws MachineFault if a newer version of the course wrote them.
   */
  readSettings(): ClusterSettings | undefined {
    const path = this.#settingsPath;
    if (!existsSync(path)) return undefined;
    const settings = readJson(path) as ClusterSettings | undefined;
    if (settings?.format === format) return settings;
    if (/^course\/cluster\/v\d+$/.test(String(settings?.format)))
      throw new MachineFault(
        `${path} uses the format ${JSON.stringify(settings!.format)}, which this version of the course doesn't support.`,
        `This cluster was created by a newer version of the course than ${courseVersion}. Use that version instead.`,
      );
    renameSync(path, `${path}.damaged`);
    return undefined;
  }

  /** Creates the settings for a new cluster. */
  createSettings(nodes: number, token: string, network = 0): ClusterSettings {
    return {
      format,
      nodes,
      network,
      name: this.name,
      ports: {},
      user: { name: 'ada', token },
      certificates: createCertificates(Date.now(), network),
    };
  }

  /**
   * Saves the settings. A changed name means that the cluster is a copy. Its kubeconfig still
   * points to the original, so it's backed up and replaced.
   */
  saveSettings(settings: ClusterSettings): void {
    mkdirSync(this.path, { recursive: true, mode: 0o700 });
    const previous = readJson(this.#settingsPath) as ClusterSettings | undefined;
    if (previous?.name !== settings.name) this.#backUpKubeconfig();
    replaceFile(this.#settingsPath, JSON.stringify(settings));
  }

  /**
   * Backs up the kubeconfig and leaves a placeholder, because a shell may still be using it and the
   * start may fail.
   */
  #backUpKubeconfig(): void {
    const text = this.readKubeconfig();
    if (text === undefined) return;
    replaceFile(`${this.kubeconfig}.before`, text);
    const message = 'This cluster has not started yet. Run: npx course cluster up';
    replaceFile(this.kubeconfig, createDeadEndKubeconfig(message));
  }

  get #settingsPath(): string {
    return join(this.path, 'settings.json');
  }
}
