import { bindMethods } from '../bind-methods.ts';

/** A server with an integer weight. 0 means no new connections. */
export interface WeightedServer {
  readonly address: string;
  readonly weight: number;
}

/**
 * The IPVS `wrr` scheduler. In each cycle, servers are chosen in proportion to their weights, heaviest first.
 * Upstream: linux, net/netfilter/ipvs/ip_vs_wrr.c.
 */
export class WeightedRoundRobin {
  /** The index of the last server chosen, or -1 before the start of the list. */
  #lastIndex = -1;
  /** The minimum weight that a server currently needs. It drops with each pass over the list. */
  #minWeight = 0;

  constructor() {
    bindMethods(this, WeightedRoundRobin);
  }

  /** Returns the next server, or undefined if none accepts new connections. */
  choose(servers: readonly WeightedServer[]): string | undefined {
    const { top, step } = getThresholds(servers);
    if (top === 0) return undefined;
    for (;;) {
      while (++this.#lastIndex < servers.length) {
        const server = servers[this.#lastIndex]!;
        if (server.weight >= this.#minWeight) return server.address;
      }
      this.#lastIndex = -1;
      this.#minWeight = this.#minWeight > step ? this.#minWeight - step : top;
    }
  }

  /** Call this whenever the list changes. Restarts the search from the front, keeping the weight threshold if possible. */
  restart(servers: readonly WeightedServer[]): void {
    const { top, step } = getThresholds(servers);
    this.#lastIndex = -1;
    if (this.#minWeight === 0 || this.#minWeight > top) this.#minWeight = top;
    else if (step > 1) this.#minWeight = Math.floor(this.#minWeight / step) * step + 1;
  }
}

/** Returns the highest threshold and the step it drops by, which is the weights' greatest common divisor. */
function getThresholds(servers: readonly WeightedServer[]): { top: number; step: number } {
  const weights = servers.map(({ weight }) => weight);
  const step = weights.reduce(gcd, 0) || 1;
  return { top: Math.max(0, ...weights) - (step - 1), step };
}

function gcd(a: number, b: number): number {
  return b === 0 ? a : gcd(b, a % b);
}
