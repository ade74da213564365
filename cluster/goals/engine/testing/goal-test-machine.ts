import type { Clock, Container, Probe } from 'course/kit';
import {
  type MachineCommand,
  type MachineEvent,
  rootImageMessage,
  wouldRunAsRoot,
} from '#kubernetes-logic';
import { listServedPorts } from '../../../runtime/images/served-ports.ts';
import type { ContainerRequest, ContainerResponse } from '../goal-cluster.ts';
import {
  type ContainerExit,
  hasPage,
  predictExit,
  predictLog,
  type StartCommand,
} from './predict-container.ts';

type ProbeCommand = Extract<MachineCommand, { type: 'probe' }>;

/** The available images, and the port that each one listens on (0 for none). */
const images: Readonly<Record<string, number>> = {
  web: 8080,
  nginx: 80,
  'hashicorp/http-echo': 5678,
  pause: 0,
  busybox: 0,
  'polinux/stress': 0,
  'orders-db': 8080,
  'course-clerk': 0,
  'course-desk': 8080,
  'course-importer': 0,
  'course-surveyor': 0,
  'registry.k8s.io/e2e-test-images/agnhost': 0,
};
/** How long a container that exits on its own runs, not counting sleeps. */
const shortRunMs = 1000;
const curlTimeoutSeconds = 3;

/** An HTTP response, and how long it takes. */
export interface SimulatedPage {
  readonly status: number;
  readonly body: string;
  readonly seconds: number;
}

/** What a container does, if that can't be predicted from its spec. */
export interface RunningProgram {
  readonly log: readonly string[];
  readonly serve?: (path: string) => SimulatedPage;
}

/**
 * A fake node machine for testing goals (practice tasks). It takes the kubelet's commands and runs
 * nothing, but reports the events that a real machine would, predicting exits, logs and probe
 * results from each container's spec.
 */
export class GoalTestMachine {
  readonly #running = new Map<string, StartCommand>();
  readonly #started: StartCommand[] = [];
  readonly #addresses = new Map<string, string>();
  readonly #exits = new Map<string, ContainerExit & { readonly at: number }>();
  readonly #programs = new Map<string, RunningProgram | undefined>();
  #events: MachineEvent[] = [];
  #slowProbes: { readonly at: number; readonly event: MachineEvent }[] = [];
  /** Called for each new container. */
  startProgram?: (command: StartCommand, isRunning: () => boolean) => RunningProgram | undefined;
  /** The memory usage of each container. Autoscalers need it to get metrics. */
  readonly memoryBytes = 2 ** 20;

  constructor(readonly clock: Clock) {}

  get running(): string[] {
    return [...this.#running.keys()];
  }

  execute(commands: readonly MachineCommand[]): void {
    for (const command of commands) this.#events.push(...this.#apply(command, this.clock.now()));
  }

  takeEvents(): MachineEvent[] {
    for (const [id, exit] of this.#exits) {
      if (exit.at <= this.clock.now()) this.#exit(id, exit);
    }
    const isDue = ({ at }: { readonly at: number }) => at <= this.clock.now();
    const events = [...this.#events, ...this.#slowProbes.filter(isDue).map(({ event }) => event)];
    this.#events = [];
    this.#slowProbes = this.#slowProbes.filter((each) => !isDue(each));
    return events;
  }

  /** Returns whether a container is listening on this address and port. */
  isListening(address: string, port: number): boolean {
    return [...this.#running.values()].some(
      ({ sandbox, container }) =>
        this.#addresses.get(sandbox) === address && portsOf(container).includes(port),
    );
  }

  /** Returns the running containers with this name. */
  find(name: string): StartCommand[] {
    return [...this.#running.values()].filter(({ container }) => container.name === name);
  }

  /**
   * Simulates reading a container's log, `touch`, and a `curl` to its own server, which responds with the
   * contents of all files mounted in the container. The last line of curl's output is the HTTP
   * status.
   */
  accessContainer({ at, command }: ContainerRequest): ContainerResponse {
    const start = this.find(at.container).find(({ pod }) => pod.uid === at.uid);
    const respond = (output: string) => ({
      exitCode: start ? 0 : null,
      output,
      errors: '',
      isConfined: true,
    });
    if (!start) return respond('');
    const program = this.#programs.get(start.id);
    if (!command) return respond(program?.log.join('\n') ?? predictLog(start));
    // There's no disk or network. Every file in a volume exists, and a remote request succeeds
    // because the check has already verified its route.
    if (command[2]?.startsWith('cat "$POD_FILES')) return respond('made up');
    if (command[0] === 'touch') {
      const files = [...start.files, { path: command[1]!, text: '' }];
      this.#running.set(start.id, { ...start, files });
      return respond('');
    }
    if (command[0] !== 'curl') throw new Error(`made-up machines cannot run ${command.join(' ')}`);
    const { hostname, port, pathname: path } = new URL(command.at(-1)!);
    if (!['localhost', this.#addresses.get(start.sandbox), '127.0.0.1'].includes(hostname))
      return respond('\n200');
    const page = program?.serve?.(path);
    if (page)
      return respond(page.seconds > curlTimeoutSeconds ? '' : `${page.body}\n${page.status}`);
    const failure = this.#findFailure(start, { httpGet: { port: Number(port || 80), path } });
    return respond(failure ? '' : `${start.files.map(({ text }) => text).join('')}\n200`);
  }

  /** Makes a container exit with an error. */
  fail(id: string): void {
    this.#exit(id, { exitCode: 1, reason: 'Error' });
  }

  #exit(id: string, exit: ContainerExit): void {
    this.#exits.delete(id);
    if (this.#running.delete(id))
      this.#events.push({ type: 'ended', id, at: this.clock.now(), ...exit });
  }

  #apply(command: MachineCommand, at: number): MachineEvent[] {
    switch (command.type) {
      case 'run-sandbox':
        this.#addresses.set(command.sandbox, command.ip);
        return [];
      case 'start-container':
        return [this.#start(command, at)];
      case 'resize-container':
        return [{ ...command, type: 'resized' }];
      case 'stop-container':
        if (!this.#running.delete(command.id)) return [];
        return [{ type: 'ended', id: command.id, at, exitCode: 0, reason: 'Completed' }];
      case 'probe':
        return this.#runProbe(command);
      default:
        return [];
    }
  }

  #start(command: StartCommand, at: number): MachineEvent {
    const { id, container } = command;
    const [name = ''] = (container.image ?? '').split(':');
    if (!(name in images)) return { type: 'no-image', id, at, message: `no image ${name}` };
    if (wouldRunAsRoot(container)) return { type: 'no-image', id, at, message: rootImageMessage };
    this.#running.set(id, command);
    this.#started.push(command);
    if (!container.command)
      this.#programs.set(
        id,
        this.startProgram?.(command, () => this.#running.has(id)),
      );
    const exit = predictExit(command);
    const runMs = shortRunMs + 1000 * (exit?.sleepSeconds ?? 0);
    if (exit) this.#exits.set(id, { ...exit, at: at + runMs });
    return { type: 'started', id, at };
  }

  #runProbe({ probeId, container, probe }: ProbeCommand): MachineEvent[] {
    const toEvent = (message: string): MachineEvent => ({
      type: 'probe-result',
      probeId,
      result: message ? 'failure' : 'success',
      message,
    });
    const { httpGet, timeoutSeconds = 1 } = probe;
    const page = httpGet && this.#programs.get(container)?.serve?.(httpGet.path ?? '/');
    if (!page) return [toEvent(this.#findFailure(this.#running.get(container), probe))];
    const failure = page.status < 400 ? '' : `HTTP probe failed with statuscode: ${page.status}`;
    const event = toEvent(page.seconds > timeoutSeconds ? 'context deadline exceeded' : failure);
    const at = this.clock.now() + 1000 * Math.min(page.seconds, timeoutSeconds);
    this.#slowProbes.push({ at, event });
    return [];
  }

  /** Returns the message that this probe would fail with, or '' if it would succeed. */
  #findFailure(target: StartCommand | undefined, { exec, httpGet, tcpSocket }: Probe): string {
    if (exec) return '';
    const { port = 0 } = httpGet ?? tcpSocket ?? {};
    const portNumber =
      target?.container.ports?.find(({ name }) => name === port)?.containerPort ?? port;
    if (!target || !portsOf(target.container).includes(Number(portNumber)))
      return 'connection refused';
    const isOnlyContainer = this.#started.every(
      ({ pod, container }) =>
        pod.uid !== target.pod.uid || container.name === target.container.name,
    );
    return hasPage(target, httpGet?.path ?? '/', isOnlyContainer)
      ? ''
      : 'HTTP probe failed with statuscode: 404';
  }
}

function portsOf(container: Container): number[] {
  const { image = '', ports = [], command = [] } = container;
  if (command[0] === 'sleep') return [];
  if (image.includes('http-echo')) return listServedPorts(container);
  const declared = ports.map(({ containerPort }) => containerPort);
  return declared.length > 0 ? declared : [images[image.split(':')[0]!] ?? 0];
}
