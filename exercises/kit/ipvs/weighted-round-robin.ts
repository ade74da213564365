/** A server with an integer weight. A weight of 0 means that it gets no new connections. */
export interface WeightedServer {
  readonly address: string;
  readonly weight: number;
}

/**
 * The ipvs scheduler `wrr`: in a full turn, each server is chosen as often as it weighs, the heavy ones first.
 *
 * Upstream: linux, net/netfilter/ipvs/ip_vs_wrr.c.
 */
export class WeightedRoundRobin {
  /** The place of the last choice; -1 is before the front of the list. */
  #last = -1;
  /** The weight that a server must have at the moment. It sinks with each pass over the list. */
  #bar = 0;

  /** The next server, or undefined if none takes new connections. */
  choose(servers: readonly WeightedServer[]): string | undefined {
    const { top, step } = findBars(servers);
    if (top === 0) return undefined;
    for (;;) {
      while (++this.#last < servers.length) {
        const server = servers[this.#last]!;
        if (server.weight >= this.#bar) return server.address;
      }
      this.#last = -1;
      this.#bar = this.#bar > step ? this.#bar - step : top;
    }
  }

  /** To be called after each change of the list. The search begins at the front again, and the bar stays if it can. */
  restart(servers: readonly WeightedServer[]): void {
    const { top, step } = findBars(servers);
    this.#last = -1;
    if (this.#bar === 0 || this.#bar > top) this.#bar = top;
    else if (step > 1) this.#bar = Math.floor(this.#bar / step) * step + 1;
  }
}

/** The highest bar, and by how much it sinks: the greatest common divisor of the weights. */
function findBars(servers: readonly WeightedServer[]): { top: number; step: number } {
  const weights = servers.map(({ weight }) => weight);
  const step = weights.reduce(divisorOf, 0) || 1;
  return { top: Math.max(0, ...weights) - (step - 1), step };
}

function divisorOf(a: number, b: number): number {
  return b === 0 ? a : divisorOf(b, a % b);
}
