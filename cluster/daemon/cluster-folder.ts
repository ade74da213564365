import { existsSync, mkdirSync, readFileSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import { MachineFault } from '../../grader/index.ts';
import { type Certificates, createCertificates } from '../servers/certificates/certificates.ts';
import { createDeadEndKubeconfig, isDeadEnd } from '../servers/certificates/dead-end.ts';
import { readJson } from '../supervisor/store/read-json.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import type { DiskPlace } from './disk-place.ts';

const format = 'course/cluster/v1';

/** What a cluster keeps from one start to the next, besides its state. */
export interface ClusterSettings {
  readonly format: typeof format;
  readonly nodes: number;
  /** The number of its network. Older clusters have the first one, and have noted none. */
  readonly network?: number;
  /** What kubectl calls it: the name that its workspace had at first. Older clusters have none. */
  readonly name?: string;
  /** Where it listened last. Shells that know these ports go on working. */
  readonly ports: {
    readonly apiserver?: number;
    readonly etcd?: readonly [number, number, number];
  };
  /** A second user, without any role at first. */
  readonly user: { readonly name: string; readonly token: string };
  readonly certificates: Certificates;
  /** Where its folder lay when it started last. Older clusters have noted none. */
  readonly place?: DiskPlace;
}

/** The folder of a workspace's cluster, `.course/cluster`: settings, kubeconfig, state and log. */
export class ClusterFolder {
  readonly path: string;

  constructor(private readonly root: string) {
    this.path = join(root, '.course', 'cluster');
  }

  /** What kubectl calls a cluster that is made here. */
  get name(): string {
    return basename(this.root);
  }

  get kubeconfig(): string {
    return join(this.path, 'kubeconfig');
  }

  /** That of the real kube-apiserver on its etcd. */
  get realKubeconfig(): string {
    return join(this.path, 'real.kubeconfig');
  }

  /** Undefined if there is none, or if it leads nowhere. */
  readKubeconfig(): string | undefined {
    const text = existsSync(this.kubeconfig) ? readFileSync(this.kubeconfig, 'utf8') : undefined;
    return text === undefined || isDeadEnd(text) ? undefined : text;
  }

  /** CURL_HOME of its shell. */
  get curlHome(): string {
    return join(this.path, 'curl');
  }

  /** What the cluster's own program has printed. */
  get log(): string {
    return join(this.path, 'log');
  }

  /** The certificates and keys of etcd. */
  get etcd(): string {
    return join(this.path, 'etcd');
  }

  get state(): string {
    return join(this.path, 'state');
  }

  /** What the kubelets know of their containers. */
  get books(): string {
    return join(this.path, 'containers.json');
  }

  /** Where the program lives that starts, runs or stops it. */
  get claim(): string {
    return join(this.path, 'claim');
  }

  /** `/var/log/pods` of a node. It outlives the machine, as a disk does. */
  logsOf(node: string): string {
    return join(this.nodes, node, 'var', 'log', 'pods');
  }

  /** The disks of the nodes, in a folder for each. */
  get nodes(): string {
    return join(this.path, 'nodes');
  }

  /** What `hostPath` and persistent volumes show. */
  get disk(): string {
    return join(this.path, 'disk');
  }

  /** What add-ons keep, in a folder for each. */
  get addons(): string {
    return join(this.path, 'addons');
  }

  /** It exists if the cluster enforced NetworkPolicies when it ran last. */
  get policyMark(): string {
    return join(this.path, 'enforces-policies');
  }

  /** The exercises whose files the cluster took while it ran. */
  get ownParts(): string {
    return join(this.path, 'own-parts.json');
  }

  /** They have passed, though nobody may have graded them otherwise. */
  readOwnParts(): string[] {
    return (readJson(this.ownParts) as string[] | undefined) ?? [];
  }

  /** Who runs at present. */
  get running(): string {
    return join(this.path, 'running.json');
  }

  /**
   * The settings; undefined when there never was a cluster, and when they cannot be read: then they are put aside. Throws
   * MachineFault if a newer course has made them.
   */
  readSettings(): ClusterSettings | undefined {
    const path = this.#settingsPath;
    if (!existsSync(path)) return undefined;
    const settings = readJson(path) as ClusterSettings | undefined;
    if (settings?.format === format) return settings;
    if (/^course\/cluster\/v\d+$/.test(String(settings?.format)))
      throw new MachineFault(
        `${path} uses the format ${JSON.stringify(settings!.format)}, which this version of the course doesn't support.`,
        'This cluster was created by a newer version of the course. Use that version instead.',
      );
    renameSync(path, `${path}.damaged`);
    return undefined;
  }

  /** Makes the settings of a new cluster. */
  makeSettings(nodes: number, token: string, network = 0): ClusterSettings {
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

  /** A cluster that has a new name is a copy. Its kubeconfig leads to the original, so it is put aside. */
  saveSettings(settings: ClusterSettings): void {
    mkdirSync(this.path, { recursive: true, mode: 0o700 });
    const before = readJson(this.#settingsPath) as ClusterSettings | undefined;
    if (before?.name !== settings.name) this.#putKubeconfigAside();
    replaceFile(this.#settingsPath, JSON.stringify(settings));
  }

  /** A shell can be open, and the start can fail, so a file stays in its place. */
  #putKubeconfigAside(): void {
    const text = this.readKubeconfig();
    if (text === undefined) return;
    replaceFile(`${this.kubeconfig}.before`, text);
    const why = 'This cluster has not started yet. Run: npx course cluster up';
    replaceFile(this.kubeconfig, createDeadEndKubeconfig(why));
  }

  get #settingsPath(): string {
    return join(this.path, 'settings.json');
  }
}
