import { Cluster, type Entry, type Flight, type Random } from 'course/kit';
import { Peer, type PeerConfig, type PeerView } from './peer.ts';

/** How long the user's "delay" choice holds messages back. */
export const delayTicks = 6;
/** The least and the most time that a message takes otherwise. */
export const messageTicks = [1, 2] as const;

/** The simulated nodes and their network, with methods to propose values and inject faults. */
export class RaftCluster {
  readonly nodes: Cluster<Peer>;
  private proposalCount = 0;

  constructor(config: Omit<PeerConfig, 'voters'>, size: number, random: Random, seed: number) {
    const ids = Array.from({ length: size }, (_, index) => index + 1);
    let starts = 0;
    this.nodes = new Cluster<Peer>(ids, random, (id, previous) => {
      starts += 1;
      return new Peer({ ...config, voters: ids }, id, seed * 1009 + starts * 31 + id, previous);
    });
    this.nodes.network.weather = { ...this.nodes.network.weather, delay: messageTicks };
  }

  views(): PeerView[] {
    const running = new Set(this.nodes.running);
    return this.nodes.ids.map((id) => this.nodes.node(id).view(running.has(id)));
  }

  /** Makes every running node apply the entries committed since the last call. */
  apply(): { id: number; entry: Entry }[] {
    return this.nodes.running.flatMap((id) => {
      const entries = this.nodes.node(id).apply();
      return entries.map((entry) => ({ id, entry }));
    });
  }

  /** The next value to propose: a, b ... z, a1, b1 ... */
  get nextValue(): string {
    const round = Math.floor(this.proposalCount / 26);
    return `${String.fromCharCode(97 + (this.proposalCount % 26))}${round > 0 ? round : ''}`;
  }

  propose(id: number): void {
    const data = this.nextValue;
    this.proposalCount += 1;
    this.nodes.trace.note({ what: 'proposed', node: id, data });
    this.nodes.took([this.nodes.node(id).propose(data)]);
  }

  messagesFrom(id: number): readonly Flight[] {
    return this.nodes.network.flights.filter(({ message }) => message.from === id);
  }

  /** Delays a node's messages in flight and returns how many there are. */
  delayMessages(id: number): number {
    const flights = this.messagesFrom(id);
    for (const flight of flights) this.nodes.network.delay(flight.id, delayTicks);
    return flights.length;
  }

  othersOf(id: number): number[] {
    return this.nodes.ids.filter((other) => other !== id);
  }

  isIsolated(id: number): boolean {
    return this.othersOf(id).every((other) => this.nodes.network.isCut(id, other));
  }

  get isFullyConnected(): boolean {
    const { ids, network } = this.nodes;
    return !ids.some((a) => ids.some((b) => a < b && network.isCut(a, b)));
  }

  isolate(id: number): void {
    const { network } = this.nodes;
    for (const other of this.othersOf(id)) {
      if (!network.isCut(id, other)) network.cut(id, other);
    }
  }

  /** Call this before links work again. A message that's drawn as lost must not arrive after all. */
  loseCutMessages(isMended: (from: number, to: number) => boolean = () => true): void {
    const { network } = this.nodes;
    for (const { id, message } of network.flights) {
      const { from, to } = message;
      if (network.isCut(from, to) && isMended(from, to)) network.lose(id);
    }
  }

  reconnect(id: number): void {
    const { network } = this.nodes;
    this.loseCutMessages((from, to) => from === id || to === id);
    for (const other of this.othersOf(id)) {
      if (network.isCut(id, other)) network.mend(id, other);
    }
  }

  get isLossy(): boolean {
    return this.nodes.network.weather.loss > 0;
  }

  setLossy(isLossy: boolean): void {
    const { network } = this.nodes;
    network.weather = { ...network.weather, loss: isLossy ? 1 / 3 : 0 };
  }
}

/** Returns the running nodes that consider themselves the leader. */
export function findLeaders(views: readonly PeerView[]): PeerView[] {
  return views.filter(({ running, role }) => running && role === 'leader');
}

/**
 * Splits the nodes into a minority with the leader (plus one other node out of five) and a majority
 * that can elect a new one.
 */
export function splitForPartition(views: readonly PeerView[]): [number[], number[]] {
  const leader = findLeaders(views)[0]?.id ?? 1;
  const ids = views.map(({ id }) => id);
  const others = ids.filter((id) => id !== leader);
  const minority = [leader, ...others.slice(0, ids.length === 5 ? 1 : 0)];
  return [minority, ids.filter((id) => !minority.includes(id))];
}
