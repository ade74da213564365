import type { MachineNews } from '#small-cluster';
import type { Fault, Input, Output, Request } from '../kubernetes/live/exchange.ts';
import { PaperMachine } from '../kubernetes/node/ordering/paper-machine.ts';

/** The core of a cluster that nobody uses but the tour. */
export interface DiagnosisCore {
  exchange(input: Input): Promise<Output>;
}

/** The next turn comes so soon while something is going on; each time it takes longer, up to the second number. */
const [shortestMs, longestMs] = [20, 1000];

/** What a cluster needs around it: made-up machines, and a time that passes as fast as the cluster can think. */
export class DiagnosisWorld {
  readonly machines: Readonly<Record<string, PaperMachine>>;
  /** What parts threw so far. */
  readonly faults: Fault[] = [];
  readonly #core: DiagnosisCore;
  readonly #streams = new Map<number, string>();
  #now: number;
  #paceMs = shortestMs;

  constructor(core: DiagnosisCore, now: number, nodes: number) {
    this.#core = core;
    this.#now = now;
    const names = Array.from({ length: nodes }, (_, index) => `node-${index + 1}`);
    const clock = { now: () => this.#now };
    this.machines = Object.fromEntries(names.map((name) => [name, new PaperMachine(clock)]));
    for (const { images } of Object.values(this.machines)) images.add('web:2');
  }

  get now(): number {
    return this.#now;
  }

  /** Everybody has a turn, and then some time passes. */
  async takeTurns(mostMs = longestMs): Promise<void> {
    const { busy, orders } = await this.exchange([], 'all');
    const isBusy = busy || Object.keys(orders).length > 0;
    this.#now += Math.min(isBusy ? this.#paceMs : longestMs, mostMs);
    this.#paceMs = isBusy ? Math.min(2 * this.#paceMs, longestMs) : shortestMs;
  }

  /** `more` is what machines tell besides what they were ordered to do. */
  async exchange(
    requests: readonly Request[],
    turns: Input['turns'],
    more: Record<string, readonly MachineNews[]> = {},
  ): Promise<Output> {
    const news = Object.entries(this.machines).map(([node, machine]) => {
      return [node, [...machine.takeNews(), ...(more[node] ?? [])]] as const;
    });
    const heard = Object.fromEntries(news.filter(([, list]) => list.length > 0));
    const usage = Object.entries(this.machines).flatMap(([node, machine]) =>
      machine.memoryBytes > 0 ? [{ node, at: this.#now, containers: measure(machine) }] : [],
    );
    const output = await this.#core.exchange({
      now: this.#now,
      requests,
      news: heard,
      usage,
      turns,
    });
    for (const [node, orders] of Object.entries(output.orders))
      this.machines[node]!.carryOut(orders);
    for (const { id, text } of output.pieces)
      this.#streams.set(id, (this.#streams.get(id) ?? '') + text);
    this.faults.push(...output.faults);
    return output;
  }

  /** What has come of an answer that goes on, since the last call. */
  takePieces(id: number): object[] {
    const lines = (this.#streams.get(id) ?? '').split('\n').filter(Boolean);
    this.#streams.delete(id);
    return lines.map((line) => JSON.parse(line));
  }
}

function measure({ running, memoryBytes }: PaperMachine) {
  return Object.fromEntries(running.map((id) => [id, { cpuSeconds: 0, memoryBytes }]));
}
