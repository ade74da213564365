import type { Clock } from 'course/kit';
import type { MachineCommand, MachineEvent } from '#small-cluster';
import type {
  ComponentFailure,
  CoreInput,
  CoreOutput,
  CoreRequest,
  CoreResponse,
} from '../kubernetes/live/exchange.ts';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import type { NewRequest } from '../supervisor/request-queue.ts';
import { type Backend, type HttpAnswer, type SendOptions, writeRequest } from './backend.ts';

/** The core of a cluster that has no other client. */
export interface Core {
  exchange(input: CoreInput): CoreOutput | Promise<CoreOutput>;
}

/** The made-up machine of a node. */
export interface Machine {
  execute(orders: readonly MachineCommand[]): void;
  takeEvents(): MachineEvent[];
  /** The ids of the containers that run, and what each uses. Without them nobody measures anything. */
  readonly running?: readonly string[];
  readonly memoryBytes?: number;
}

export type MachineClass<M extends Machine> = new (clock: Clock) => M;

interface SimulationOptions<M extends Machine> extends Pick<LiveClusterOptions, 'now' | 'nodes'> {
  readonly adminToken: string;
  readonly Machine: MachineClass<M>;
}

type AnswerOf<K extends string> = Extract<CoreResponse, Record<K, unknown>>;

/** The next turn comes so soon while something is going on; each time it takes longer, up to the second number. */
const [shortestMs, longestMs] = [20, 1000];

/** What a cluster needs around it: made-up machines, and a time that passes as fast as the cluster can think. */
export class SimulatedBackend<M extends Machine> implements Backend {
  readonly machines: Readonly<Record<string, M>>;
  /** What parts threw so far. */
  readonly faults: ComponentFailure[] = [];
  readonly #core: Core;
  readonly #adminToken: string;
  readonly #streams = new Map<number, string>();
  #now: number;
  #requests = 0;
  #paceMs = shortestMs;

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

  async send(method: string, url: string, options: SendOptions): Promise<HttpAnswer> {
    const web = writeRequest(method, url, { token: this.#adminToken, ...options });
    const { status, headers, body } = (await this.ask({ web }, 'web')).web;
    return { status, headers, text: body };
  }

  /** Rejects unless the answer is of this kind. */
  async ask<K extends string>(request: NewRequest, kind: K): Promise<AnswerOf<K>> {
    return (await this.askAll([request], kind))[0]!;
  }

  /** The same for requests that arrive at once. Those that had to wait for a seat come later. */
  async askAll<K extends string>(requests: readonly NewRequest[], kind: K): Promise<AnswerOf<K>[]> {
    const sent = this.#number(requests);
    const answers: CoreResponse[] = [];
    for (let due = sent; due.length > 0; ) {
      const { responses: some, seated = [] } = await this.#carry(due, []);
      answers.push(...some);
      due = sent.filter(({ id }) => seated.includes(id));
    }
    return answers.map((answer) => {
      if (kind in answer) return answer as AnswerOf<K>;
      throw new Error('failed' in answer ? answer.failed : 'none');
    });
  }

  pause(): Promise<void> {
    return this.#takeTurns(longestMs);
  }

  /** Lets time pass, and everybody do what they have to do. */
  async pass(seconds: number): Promise<void> {
    for (const end = this.#now + seconds * 1000; this.#now < end; )
      await this.#takeTurns(end - this.#now);
  }

  /** Time passes, and nobody has a turn: a debugger has stopped everything, or the computer slept. */
  standStill(seconds: number): void {
    this.#now += seconds * 1000;
  }

  /** `more` is what machines tell besides what they were ordered to do. */
  exchange(
    requests: readonly NewRequest[],
    turns: CoreInput['turns'],
    more: Record<string, readonly MachineEvent[]> = {},
  ): Promise<CoreOutput> {
    return this.#carry(this.#number(requests), turns, more);
  }

  #number(requests: readonly NewRequest[]): CoreRequest[] {
    return requests.map((request) => ({ ...request, id: ++this.#requests }) as CoreRequest);
  }

  async #carry(
    requests: readonly CoreRequest[],
    turns: CoreInput['turns'],
    more: Record<string, readonly MachineEvent[]> = {},
  ): Promise<CoreOutput> {
    const news = Object.entries(this.machines).map(([node, machine]) => {
      return [node, [...machine.takeEvents(), ...(more[node] ?? [])]] as const;
    });
    const heard = Object.fromEntries(news.filter(([, list]) => list.length > 0));
    const usage = Object.entries(this.machines).flatMap(([node, machine]) =>
      machine.memoryBytes ? [{ node, at: this.#now, containers: measure(machine) }] : [],
    );
    const output = await this.#core.exchange({
      now: this.#now,
      requests,
      machineEvents: heard,
      usage,
      turns,
    });
    for (const [node, orders] of Object.entries(output.commands))
      this.machines[node]!.execute(orders);
    for (const { id, text } of output.chunks)
      this.#streams.set(id, (this.#streams.get(id) ?? '') + text);
    this.faults.push(...output.failures);
    return output;
  }

  /** For the last request, whose answer goes on: gives a function that tells what has come since its last call. */
  followLast(): () => object[] {
    const id = this.#requests;
    return () => {
      const lines = (this.#streams.get(id) ?? '').split('\n').filter(Boolean);
      this.#streams.delete(id);
      return lines.map((line) => JSON.parse(line));
    };
  }

  /** Everybody has a turn, and then some time passes. */
  async #takeTurns(mostMs: number): Promise<void> {
    const { busy, commands } = await this.exchange([], 'all');
    const isBusy = busy || Object.keys(commands).length > 0;
    this.#now += Math.min(isBusy ? this.#paceMs : longestMs, mostMs);
    this.#paceMs = isBusy ? Math.min(2 * this.#paceMs, longestMs) : shortestMs;
  }
}

function measure({ running = [], memoryBytes = 0 }: Machine) {
  return Object.fromEntries(running.map((id) => [id, { cpuSeconds: 0, memoryBytes }]));
}
