import type { Container } from 'course/kit';
import type {
  ContainerFiles,
  MachineCommand,
  MachineEvent,
  PodIdentity,
  PodSandboxConfig,
} from '#kubernetes-logic';
import { rootImageMessage, wouldRunAsRoot } from '#kubernetes-logic';
import { clusterNow } from '../../supervisor/steady-clock.ts';
import { getBaseLayer } from '../images/base-layer.ts';
import { clientFiles } from '../images/client-files.ts';
import { containerCommand } from '../images/container-command.ts';
import { explainMissingImage, findImage } from '../images/find-image.ts';
import type { Image } from '../images/image.ts';
import { imageFiles, layerFiles } from '../images/image-files.ts';
import { listServedPorts, runsBuiltInServer } from '../images/served-ports.ts';
import type { PodEnvironment } from '../isolation/pod-environment.ts';
import type { LogFolder } from '../log/log-folder.ts';
import { LogWriter } from '../log/log-writer.ts';
import { getImageTag } from '../shim/web/site.ts';
import { ContainerRun } from './container-run.ts';
import { resolveContainerUser } from './container-user.ts';
import { PodProcess, type PodProcessOptions } from './pod-process.ts';

type StartContainerCommand = Extract<MachineCommand, { type: 'start-container' }>;

export interface PodOptions {
  /** The sandbox ID. */
  readonly sandbox: string;
  readonly pod: PodIdentity;
  readonly ip: string;
  readonly config: PodSandboxConfig;
  readonly environment: PodEnvironment;
  /** The path of the bundled program that runs inside Pods. */
  readonly program: string;
  readonly logs: LogFolder;
  /** The size at which a log file is rotated. */
  readonly maxLogFileBytes: () => number;
  readonly onConnection: PodProcessOptions['onConnection'];
  readonly onDatagrams: PodProcessOptions['onDatagrams'];
  readonly emit: (event: MachineEvent) => void;
}

/**
 * A Pod that runs as processes on this host: its sandbox, plus the current and previous run of each
 * container. Each restart is a new run.
 */
export class LocalPod {
  readonly #runs = new Map<string, ContainerRun[]>();
  readonly #options: PodOptions;
  /** The most recent run that mounts a shared volume. */
  #lastSharingRun: ContainerRun | undefined;
  /** The shim process, which holds the sandbox. */
  readonly process: PodProcess;

  constructor(options: PodOptions) {
    this.#options = options;
    const { environment, program, onConnection, onDatagrams } = options;
    this.process = new PodProcess({
      command: environment.shimCommand,
      program,
      onConnection,
      onDatagrams,
    });
  }

  get identity(): PodIdentity {
    return this.#options.pod;
  }

  get ip(): string {
    return this.#options.ip;
  }

  /** The sandbox's settings other than its network. */
  get config(): PodSandboxConfig {
    return this.#options.config;
  }

  /** The sandbox ID. */
  get sandbox(): string {
    return this.#options.sandbox;
  }

  /** Returns a container's runs, newest first. */
  getRuns(name: string): readonly ContainerRun[] {
    return this.#runs.get(name) ?? [];
  }

  /** All runs that still have a log. */
  get runs(): ContainerRun[] {
    return [...this.#runs.values()].flat();
  }

  /** Takes over the runs from this Pod's previous sandbox, so that their logs stay readable. */
  adoptRuns(previous: LocalPod): void {
    for (const [name, runs] of previous.#runs) this.#runs.set(name, runs);
  }

  /** Starts a container. The outcome is reported through events. */
  start({
    id,
    container,
    restartCount,
    shared,
    readOnly = [],
    hostPathChecks = [],
    ...mounts
  }: StartContainerCommand): void {
    const {
      name,
      image: reference = '',
      workingDir: folder = '/',
      tty: terminal = false,
    } = container;
    const missing = explainMissingImage(reference, this.#options.environment.hasProgram, container);
    const image = findImage(reference);
    if (missing || !image || wouldRunAsRoot(container)) {
      const message = missing ?? rootImageMessage;
      this.#options.emit({ type: 'no-image', id, at: clusterNow(), message });
      return;
    }
    const env = this.#options.environment.getEnv(name, container.env ?? []);
    const builtInCommand = this.#findBuiltInCommand(container, image);
    const command = containerCommand(container, image, builtInCommand, env);
    const { files, folders = [] } = mounts;
    const context = { container: name, ip: this.ip };
    const { environment } = this.#options;
    const client = environment.getBuiltInCommand('client', { image: reference }, context);
    const clients = clientFiles(environment.clientFolder, client, environment.hasProgram);
    const { hostname = this.identity.name } = this.config;
    const rootFiles = [
      { path: '/etc/hostname', text: `${hostname}\n` },
      ...clients,
      ...layerFiles(getBaseLayer(reference)),
      ...imageFiles(image, builtInCommand),
      ...environment.createWrappers(image, this.ip),
    ];
    const terminationMessagePath = container.terminationMessagePath || '/dev/termination-log';
    const rootfs = {
      container: name,
      files,
      folders,
      shared,
      readOnly,
      hostPathChecks,
      terminationMessagePath,
      image: rootFiles,
    };
    this.process.createRootfs({ ...rootfs, ...resolveContainerUser(container, image) });
    const run = this.#createRun(id, container, restartCount);
    // Containers that share volumes start in order, so that a sidecar finds the log that a server
    // creates. A real kubelet starts all of them in order, but its servers start faster.
    const isSharing = Object.keys(shared).length > 0;
    const turn = isSharing ? this.#lastSharingRun?.started : undefined;
    if (isSharing) this.#lastSharingRun = run;
    run.execute(this.process, { container: name, env, folder, terminal, command }, turn);
  }

  /** Updates the mounted files of a running container. */
  refreshFiles(container: string, files: ContainerFiles): void {
    this.process.refreshFiles(container, files);
  }

  /**
   * Returns the command line of the built-in program that substitutes for the image's real
   * software, or an empty array if it has none.
   */
  #findBuiltInCommand(container: Container, { runs }: Image): string[] {
    const { name, image = '' } = container;
    const context = { container: name, ip: this.ip };
    const { environment } = this.#options;
    if (typeof runs === 'string') return environment.getBuiltInCommand(runs, { image }, context);
    if (!('site' in runs)) return [];
    const pages =
      typeof runs.pages === 'function' ? runs.pages(getImageTag(image), container) : runs.pages;
    const options = {
      image,
      site: runs.site,
      ...(runs.greeting && { greeting: runs.greeting }),
      ...(pages && { pages }),
      ...(runs.layout && { layout: runs.layout }),
      ports: listServedPorts(
        runsBuiltInServer(container) ? container : { ...container, command: undefined as never },
      ),
    };
    return environment.getBuiltInCommand('web', options, context);
  }

  /** Stops all containers and the sandbox. */
  stop(): Promise<void> {
    return this.process.stop();
  }

  /** Removes the logs of a stopped Pod. */
  removeLogs(): void {
    for (const { log } of this.runs) log.remove();
  }

  #createRun(id: string, container: Container, restartCount: number): ContainerRun {
    const { pod, logs, maxLogFileBytes: maxFileBytes, emit } = this.#options;
    const log = new LogWriter(logs.claimFile(pod, container.name, restartCount), {
      maxFileBytes,
      discard: (path) => logs.discard(path),
    });
    const run = new ContainerRun(id, container, log, emit);
    const [previous, ...older] = this.getRuns(container.name);
    for (const { log } of older) log.remove();
    this.#runs.set(container.name, previous ? [run, previous] : [run]);
    return run;
  }
}
