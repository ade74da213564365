import { bindMethods } from '../bind-methods.ts';
import type { Random } from '../random.ts';
import type { Message } from './message.ts';
import type { Trace } from './trace.ts';

/** Simulated network conditions. */
export interface Weather {
  /** The probability, in [0, 1], that a message is lost. */
  readonly loss: number;
  /** The probability, in [0, 1], that a message arrives twice. */
  readonly duplication: number;
  /** The minimum and maximum ticks that a message is in flight, at least 1. If they differ, messages may be reordered. */
  readonly delay: readonly [number, number];
}

/** No loss or duplication, and every message arrives on the next tick. */
export const fairWeather: Weather = { loss: 0, duplication: 0, delay: [1, 1] };

/** A message in flight. */
export interface Flight {
  /** Unique within this network. */
  readonly id: number;
  readonly message: Message;
  readonly sentAt: number;
  readonly arrivesAt: number;
}

/** The maximum number of messages in flight. Any more are dropped. */
const maxInFlight = 1000;

/**
 * A simulated network that drops, duplicates, delays and reorders messages according to its `weather`. Its links can be
 * cut. The same seed and calls produce the same run.
 */
export class Network {
  weather = fairWeather;
  #flights: Flight[] = [];
  #lastId = 0;
  #cuts = new Set<string>();

  constructor(
    private readonly random: Random,
    private readonly trace: Trace,
  ) {
    bindMethods(this, Network);
  }

  /** The messages in flight, oldest first. */
  get flights(): readonly Flight[] {
    return this.#flights;
  }

  send(message: Message): void {
    this.trace.note({ what: 'sent', message });
    const { loss, duplication } = this.weather;
    if (this.random.next() < loss) {
      this.#recordLoss(message, 'it was dropped');
      return;
    }
    this.#enqueue(message);
    if (this.random.next() >= duplication) return;
    this.trace.note({ what: 'doubled', message });
    this.#enqueue(message);
  }

  /** Takes the messages that arrive on the current tick, oldest first. Nothing arrives over a cut link. */
  arrivals(): Message[] {
    const due = this.#flights.filter(({ arrivesAt }) => arrivesAt <= this.trace.tick);
    this.#flights = this.#flights.filter(({ arrivesAt }) => arrivesAt > this.trace.tick);
    return due.map(({ message }) => message).filter((message) => this.#tryDeliver(message));
  }

  isCut(a: number, b: number): boolean {
    return this.#cuts.size > 0 && this.#cuts.has(linkKey(a, b));
  }

  /** Cuts the link between two nodes. Messages in flight are lost unless the link is restored before they arrive. */
  cut(a: number, b: number): void {
    this.#cuts.add(linkKey(a, b));
    this.trace.note({ what: 'cut', link: [a, b] });
  }

  /** Restores the link between two nodes. */
  mend(a: number, b: number): void {
    this.#cuts.delete(linkKey(a, b));
    this.trace.note({ what: 'mended', link: [a, b] });
  }

  /** Cuts exactly the links between the groups. */
  part(...groups: readonly (readonly number[])[]): void {
    this.#cuts.clear();
    for (const [i, group] of groups.entries()) {
      for (const a of group) {
        for (const b of groups.slice(i + 1).flat()) this.#cuts.add(linkKey(a, b));
      }
    }
    this.trace.note({ what: 'parted', groups });
  }

  /** Restores every link that was cut. */
  mendAll(): void {
    if (this.#cuts.size === 0) return;
    this.#cuts.clear();
    this.trace.note({ what: 'whole' });
  }

  /** Delays a message in flight by `ticks`. */
  delay(id: number, ticks: number): void {
    this.#flights = this.#flights.map((flight) =>
      flight.id === id ? { ...flight, arrivesAt: flight.arrivesAt + ticks } : flight,
    );
  }

  /** Drops a message in flight. */
  lose(id: number): void {
    const lost = this.#flights.find((flight) => flight.id === id);
    this.#flights = this.#flights.filter((flight) => flight !== lost);
    if (lost) this.#recordLoss(lost.message, 'it was dropped');
  }

  #enqueue(message: Message): void {
    if (this.#flights.length >= maxInFlight) {
      this.#recordLoss(message, `${maxInFlight} messages are already in flight`);
      return;
    }
    const [minDelay, maxDelay] = this.weather.delay;
    const sentAt = this.trace.tick;
    const arrivesAt = sentAt + minDelay + this.random.intn(maxDelay - minDelay + 1);
    this.#flights.push({ id: ++this.#lastId, message, sentAt, arrivesAt });
  }

  #tryDeliver(message: Message): boolean {
    if (!this.isCut(message.from, message.to)) return true;
    this.#recordLoss(message, 'the link is cut');
    return false;
  }

  #recordLoss(message: Message, why: string): void {
    this.trace.note({ what: 'lost', message, why });
  }
}

function linkKey(a: number, b: number): string {
  return a < b ? `${a}-${b}` : `${b}-${a}`;
}
