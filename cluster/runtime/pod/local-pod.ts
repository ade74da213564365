import type { Container } from 'course/kit';
import type {
  ContainerFiles,
  MachineCommand,
  MachineEvent,
  PodIdentity,
  PodSandboxConfig,
} from '#small-cluster';
import { clusterNow } from '../../supervisor/steady-clock.ts';
import { clientFiles } from '../images/client-files.ts';
import { containerCommand } from '../images/container-command.ts';
import { explainMissingImage, findImage } from '../images/find-image.ts';
import type { Image } from '../images/image.ts';
import { imageFiles } from '../images/image-files.ts';
import { listServedPorts, runsBuiltInServer } from '../images/served-ports.ts';
import type { PodEnvironment } from '../isolation/pod-environment.ts';
import type { LogFolder } from '../log/log-folder.ts';
import { LogWriter } from '../log/log-writer.ts';
import { ContainerRun } from './container-run.ts';
import { readUser } from './container-user.ts';
import { PodProcess, type PodStart } from './pod-process.ts';

type Start = Extract<MachineCommand, { do: 'start-container' }>;

/** What a Pod has from its machine. */
export interface PodOptions {
  /** Its sandbox's id. */
  readonly sandbox: string;
  readonly pod: PodIdentity;
  readonly ip: string;
  readonly wishes: PodSandboxConfig;
  readonly world: PodEnvironment;
  /** The file with our program that runs in Pods. */
  readonly program: string;
  /** Where its logs lie. */
  readonly logs: LogFolder;
  /** How large a file of a log can become. */
  readonly partBytes: () => number;
  readonly onCall: PodStart['onCall'];
  readonly onDatagrams: PodStart['onDatagrams'];
  readonly tell: (news: MachineEvent) => void;
}

/** One Pod: its sandbox, and for each container the present run and the one before. */
export class LocalPod {
  readonly #runs = new Map<string, ContainerRun[]>();
  readonly #options: PodOptions;
  /** Its sandbox. */
  readonly process: PodProcess;

  constructor(options: PodOptions) {
    this.#options = options;
    const { world, program, onCall, onDatagrams } = options;
    this.process = new PodProcess({ command: world.shimCommand, program, onCall, onDatagrams });
  }

  /** Who it is. */
  get identity(): PodIdentity {
    return this.#options.pod;
  }

  /** Its address. */
  get ip(): string {
    return this.#options.ip;
  }

  /** What its sandbox has besides its network. */
  get wishes(): PodSandboxConfig {
    return this.#options.wishes;
  }

  /** Its sandbox's id. */
  get sandbox(): string {
    return this.#options.sandbox;
  }

  /** The runs of a container, newest first. */
  runsOf(name: string): readonly ContainerRun[] {
    return this.#runs.get(name) ?? [];
  }

  /** All runs of which there still is a log. */
  get runs(): ContainerRun[] {
    return [...this.#runs.values()].flat();
  }

  /** Takes over the runs of this Pod in its sandbox before: their logs can still be read. */
  remember(before: LocalPod): void {
    for (const [name, runs] of before.#runs) this.#runs.set(name, runs);
  }

  /** Starts a run of a container; what becomes of it is told. */
  start({
    id,
    container,
    restartCount,
    shared,
    readOnly = [],
    demands = [],
    ...given
  }: Start): void {
    const {
      name,
      image: reference = '',
      workingDir: folder = '/',
      tty: terminal = false,
    } = container;
    const missing = explainMissingImage(reference, this.#options.world.hasProgram, container);
    const image = findImage(reference);
    if (missing || !image) {
      const message = missing ?? '';
      this.#options.tell({ news: 'no-image', id, at: clusterNow(), message });
      return;
    }
    const env = this.#options.world.getEnv(name, container.env ?? []);
    const supplied = this.#findSupplied(container, image);
    const command = containerCommand(container, image, supplied, env);
    const { files, folders = [] } = given;
    const place = { container: name, ip: this.ip };
    const { world } = this.#options;
    const client = world.getBuiltInCommand('client', { image: reference }, place);
    const clients = clientFiles(world.clientFolder, client, world.hasProgram);
    const { hostname = this.identity.name } = this.wishes;
    const ofImage = [
      { path: '/etc/hostname', text: `${hostname}\n` },
      ...clients,
      ...imageFiles(image, supplied),
    ];
    const lastWords = container.terminationMessagePath || '/dev/termination-log';
    const room = {
      room: name,
      files,
      folders,
      shared,
      readOnly,
      demands,
      lastWords,
      image: [...ofImage, ...this.#options.world.createWrappers(image, this.ip)],
    };
    this.process.furnish({ ...room, ...readUser(container, image) });
    const run = this.#newRun(id, container, restartCount);
    run.live(this.process, { room: name, env, folder, terminal, command });
  }

  /** Gives a container that runs other files. */
  refreshFiles(container: string, files: ContainerFiles): void {
    this.process.refurnish(container, files);
  }

  /** The command line of the image's program, if we supply it. */
  #findSupplied(container: Container, { runs }: Image): string[] {
    const { name, image = '' } = container;
    const place = { container: name, ip: this.ip };
    const { world } = this.#options;
    if (typeof runs === 'string') return world.getBuiltInCommand(runs, { image }, place);
    if (!('site' in runs)) return [];
    const options = {
      image,
      site: runs.site,
      ...(runs.identity && { identity: runs.identity }),
      ...(runs.greeting && { greeting: runs.greeting }),
      ...(runs.pages && { pages: runs.pages }),
      ...(runs.layout && { layout: runs.layout }),
      ports: listServedPorts(
        runsBuiltInServer(container) ? container : { ...container, command: undefined as never },
      ),
    };
    return world.getBuiltInCommand('web', options, place);
  }

  /** Ends all that runs, and its sandbox. */
  end(): Promise<void> {
    return this.process.end();
  }

  /** Removes the logs of a Pod that has ended. */
  removeLogs(): void {
    for (const { log } of this.runs) log.remove();
  }

  #newRun(id: string, container: Container, restartCount: number): ContainerRun {
    const { pod, logs, partBytes, tell } = this.#options;
    const log = new LogWriter(logs.takeFile(pod, container.name, restartCount), {
      partBytes,
      discard: (path) => logs.discard(path),
    });
    const run = new ContainerRun(id, container, log, tell);
    const [before, ...older] = this.runsOf(container.name);
    for (const { log } of older) log.remove();
    this.#runs.set(container.name, before ? [run, before] : [run]);
    return run;
  }
}
