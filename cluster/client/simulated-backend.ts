import type { Clock } from 'course/kit';
import type { MachineCommand, MachineEvent } from '#kubernetes-logic';
import type {
  ComponentFailure,
  CoreInput,
  CoreOutput,
  CoreRequest,
  CoreResponse,
} from '../kubernetes/live/exchange.ts';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import type { NewRequest } from '../supervisor/request-queue.ts';
import { type Backend, type HttpResponse, type SendOptions, toWebRequest } from './backend.ts';

/**
 * The process or object that runs the Kubernetes components. It only does work during an
 * `exchange`, which passes in the time, requests and machine events, and returns responses and
 * machine commands. The backend must be its only client.
 */
export interface Core {
  exchange(input: CoreInput): CoreOutput | Promise<CoreOutput>;
}

/** The fake machine that runs a node's containers. */
export interface Machine {
  execute(machineCommands: readonly MachineCommand[]): void;
  takeEvents(): MachineEvent[];
  /**
   * The IDs of the running containers and the memory that each one uses. If omitted, no usage is
   * reported.
   */
  readonly running?: readonly string[];
  readonly memoryBytes?: number;
}

export type MachineClass<M extends Machine> = new (clock: Clock) => M;

interface SimulationOptions<M extends Machine> extends Pick<LiveClusterOptions, 'now' | 'nodes'> {
  readonly adminToken: string;
  readonly Machine: MachineClass<M>;
}

type ResponseOf<K extends string> = Extract<CoreResponse, Record<K, unknown>>;

// While the cluster is busy, the time between turns starts at the minimum and doubles up to the
// maximum.
const minTickMs = 20;
const maxTickMs = 1000;

/**
 * Drives a cluster's core with fake machines and a virtual clock that advances as fast as the core
 * can run. In each turn, every component gets to do its pending work.
 */
export class SimulatedBackend<M extends Machine> implements Backend {
  readonly machines: Readonly<Record<string, M>>;
  /** The errors that components have thrown so far. */
  readonly failures: ComponentFailure[] = [];
  readonly #core: Core;
  readonly #adminToken: string;
  readonly #streams = new Map<number, string>();
  #now: number;
  #lastRequestId = 0;
  #tickMs = minTickMs;

  constructor(core: Core, { now, nodes, adminToken, Machine }: SimulationOptions<M>) {
    this.#adminToken = adminToken;
    this.#core = core;
    this.#now = now;
    const names = Array.from({ length: nodes }, (_, index) => `node-${index + 1}`);
    const clock = { now: () => this.#now };
    this.machines = Object.fromEntries(names.map((name) => [name, new Machine(clock)]));
  }

  get now(): number {
    return this.#now;
  }

  async send(method: string, url: string, options: SendOptions): Promise<HttpResponse> {
    const web = toWebRequest(method, url, { token: this.#adminToken, ...options });
    const { status, headers, body } = (await this.callCore({ web }, 'web')).web;
    return { status, headers, text: body };
  }

  /** Sends a request to the core. Rejects unless the response is of the given kind. */
  async callCore<K extends string>(request: NewRequest, kind: K): Promise<ResponseOf<K>> {
    return (await this.callCoreConcurrently([request], kind))[0]!;
  }

  /**
   * Sends several requests at once. Any that get queued by flow control are sent again once they
   * have a seat (a concurrency slot), so their responses come last.
   */
  async callCoreConcurrently<K extends string>(
    requests: readonly NewRequest[],
    kind: K,
  ): Promise<ResponseOf<K>[]> {
    const sent = this.#assignIds(requests);
    const allResponses: CoreResponse[] = [];
    for (let pending = sent; pending.length > 0;) {
      const { responses: batch, seated = [] } = await this.#roundTrip(pending, []);
      allResponses.push(...batch);
      pending = sent.filter(({ id }) => seated.includes(id));
    }
    return allResponses.map((response) => {
      if (kind in response) return response as ResponseOf<K>;
      throw new Error('failed' in response ? response.failed : 'none');
    });
  }

  pause(): Promise<void> {
    return this.#tick(maxTickMs);
  }

  /** Advances the clock while all components keep running. */
  async advance(seconds: number): Promise<void> {
    for (const end = this.#now + seconds * 1000; this.#now < end;)
      await this.#tick(end - this.#now);
  }

  /**
   * Advances the clock without running any component, as if a debugger had paused everything or the
   * machine had slept.
   */
  skipTime(seconds: number): void {
    this.#now += seconds * 1000;
  }

  /**
   * Runs one round trip to the core. `extraEvents` are machine events to deliver besides those that
   * the machines produce themselves.
   */
  exchange(
    requests: readonly NewRequest[],
    turns: CoreInput['turns'],
    extraEvents: Record<string, readonly MachineEvent[]> = {},
  ): Promise<CoreOutput> {
    return this.#roundTrip(this.#assignIds(requests), turns, extraEvents);
  }

  /** A request that's sent again once it has a seat keeps its id. */
  #assignIds(requests: readonly NewRequest[]): CoreRequest[] {
    return requests.map((request) => ({ id: ++this.#lastRequestId, ...request }) as CoreRequest);
  }

  async #roundTrip(
    requests: readonly CoreRequest[],
    turns: CoreInput['turns'],
    extraEvents: Record<string, readonly MachineEvent[]> = {},
  ): Promise<CoreOutput> {
    const eventsByNode = Object.entries(this.machines).map(([node, machine]) => {
      return [node, [...machine.takeEvents(), ...(extraEvents[node] ?? [])]] as const;
    });
    const machineEvents = Object.fromEntries(
      eventsByNode.filter(([, events]) => events.length > 0),
    );
    const usage = Object.entries(this.machines).flatMap(([node, machine]) =>
      machine.memoryBytes ? [{ node, at: this.#now, containers: getContainerUsage(machine) }] : [],
    );
    const output = await this.#core.exchange({
      now: this.#now,
      requests,
      machineEvents,
      usage,
      turns,
    });
    for (const [node, machineCommands] of Object.entries(output.commands))
      this.machines[node]!.execute(machineCommands);
    for (const { id, text } of output.chunks)
      this.#streams.set(id, (this.#streams.get(id) ?? '') + text);
    this.failures.push(...output.failures);
    return output;
  }

  /**
   * Follows the streaming response to the last request. Returns a function that drains the objects
   * received so far.
   */
  followLastResponse(): () => object[] {
    const id = this.#lastRequestId;
    return () => {
      const lines = (this.#streams.get(id) ?? '').split('\n').filter(Boolean);
      this.#streams.delete(id);
      return lines.map((line) => JSON.parse(line));
    };
  }

  /** Runs one turn of every component, then advances the clock. */
  async #tick(maxMs: number): Promise<void> {
    const { busy, commands } = await this.exchange([], 'all');
    const isBusy = busy || Object.keys(commands).length > 0;
    this.#now += Math.min(isBusy ? this.#tickMs : maxTickMs, maxMs);
    this.#tickMs = isBusy ? Math.min(2 * this.#tickMs, maxTickMs) : minTickMs;
  }
}

function getContainerUsage({ running = [], memoryBytes = 0 }: Machine) {
  return Object.fromEntries(running.map((id) => [id, { cpuSeconds: 0, memoryBytes }]));
}
