import {
  Cluster,
  calm,
  disturb,
  type Entry,
  type Message,
  type Random,
  Safety,
  type SavedLog,
  safetyProperties,
  seededRandom,
  type TracedEvent,
} from 'course/kit';
import { attachCalls, attachTrace } from '#suite';
import { BatchedNode, type Turn } from './batched-node.ts';

/**
 * Ticks to wait after the last proposal, enough for in-flight messages to arrive and lost ones to
 * be resent.
 */
export const convergenceTicks = 16;

/**
 * A cluster's size and election timeout. With 3 ticks leaders change often, and with 5 some last
 * long enough to make progress.
 */
export interface ClusterOptions {
  readonly size: number;
  readonly electionTick: number;
}

/**
 * Injects faults and writes into one simulated Raft cluster, and checks Raft's safety properties as
 * it runs. `ChaosSimulation` drives it: `injectFaults` before each tick of the chaos phase,
 * `observeTurn` after each node's tick, then `stopFaults`. Finally, `findViolation` also checks
 * that all logs have converged.
 */
export class ClusterRun {
  readonly cluster: Cluster<BatchedNode>;
  readonly #safety = new Safety();
  /** The first violation, and the events that led to it. */
  #violation: string | undefined;
  #latestEvents: string[] = [];
  readonly #random: Random;
  #proposals = 0;
  #maxEntriesPerMessage = 1;

  constructor(seed: number, { size, electionTick }: ClusterOptions) {
    this.#random = seededRandom(seed);
    const voters = Array.from({ length: size }, (_, i) => i + 1);
    const fresh = { entries: [], commit: 0, applied: 0 };
    this.cluster = new Cluster(voters, this.#random, (id, before?: BatchedNode) => {
      const first = { id, voters, electionTick, seed: seed * 100 + id * 10, saved: fresh };
      return new BatchedNode(before ? before.restartState : first);
    });
    this.cluster.network.weather = { loss: 0.05, duplication: 0.05, delay: [1, 3] };
  }

  /**
   * Injects one tick's faults and writes. Nodes crash and restart, and leaders may be partitioned
   * into a smaller group, where they keep writing until they rejoin. The fractions are
   * probabilities per tick, and `part` and `mend` start and heal a partition.
   */
  injectFaults(): void {
    const random = this.#random;
    disturb(this.cluster, random, { stop: 0.03, start: 0.2, part: 0, mend: 0.15 });
    if (random.next() < 0.15) this.#withRandomLeader((id) => this.#partition(id));
    if (random.next() < 0.1) this.#withRandomLeader((id) => this.#restart(id));
    if (random.next() >= 0.5) return;
    for (let remaining = random.intn(4); remaining >= 0; remaining -= 1) this.propose();
  }

  #withRandomLeader(action: (id: number) => void): void {
    const leaders = this.cluster.running.filter((id) => this.#isLeader(id));
    if (leaders.length > 0) action(leaders[this.#random.intn(leaders.length)]!);
  }

  #partition(leader: number): void {
    const leaderSide = this.cluster.ids.filter((id) => id === leader || this.#random.next() < 0.2);
    const rest = this.cluster.ids.filter((id) => !leaderSide.includes(id));
    this.cluster.network.part(leaderSide, rest);
  }

  #restart(leader: number): void {
    this.cluster.stop(leader);
    this.cluster.start(leader);
  }

  #isLeader(id: number): boolean {
    return this.cluster.node(id).raft.role === 'leader';
  }

  stopFaults(): void {
    this.#maxEntriesPerMessage = Infinity;
    calm(this.cluster);
  }

  /**
   * Simulates a message size limit: during the chaos phase, a MsgApp carries only its first entry.
   */
  limitSize(message: Message): Message {
    if (message.type !== 'MsgApp' || !Array.isArray(message.entries)) return message;
    return { ...message, entries: message.entries.slice(0, this.#maxEntriesPerMessage) };
  }

  /** Whether all nodes agree on the leader and the term. */
  get hasAgreedLeader(): boolean {
    const nodes = this.cluster.ids.map((id) => this.cluster.node(id).raft);
    return nodes.every(
      ({ term, leader }) => leader > 0 && leader === nodes[0]!.leader && term === nodes[0]!.term,
    );
  }

  /**
   * Proposes a write to every node that believes it's the leader, which may include a stale one.
   */
  propose(): void {
    this.#proposals += 1;
    const data = `write ${this.#proposals}`;
    for (const id of this.cluster.running) {
      if (!this.#isLeader(id)) continue;
      this.cluster.trace.note({ what: 'proposed', node: id, data });
      this.cluster.node(id).propose(data);
    }
  }

  /**
   * Records what a node applied and what its log holds after a turn, and checks the safety
   * properties.
   */
  observeTurn({ node, role, term }: Turn, [committed, entries]: readonly unknown[]): void {
    for (const entry of (committed ?? []) as Entry[]) this.#recordApplied(node, entry);
    const log = (entries ?? node.snapshot.entries) as readonly Entry[];
    const { applied } = node.snapshot;
    node.snapshot = { entries: log, commit: applied, applied };
    if (!committed) return;
    this.#safety.looked({ id: node.start.id, role, term, log, commit: applied });
    const [violation] = this.#safety.violations;
    if (!violation) return;
    const { property, seen } = violation;
    this.#reportViolation(`${property} is violated: ${safetyProperties[property]}. Here, ${seen}.`);
  }

  #recordApplied(node: BatchedNode, entry: Entry): void {
    const { id } = node.start;
    const { applied } = node.snapshot;
    if (entry.index !== applied + 1)
      this.#reportViolation(
        `Node ${id} had applied entries up to ${applied}, and then applied entry ${entry.index}.`,
      );
    node.snapshot = { ...node.snapshot, applied: entry.index };
    this.#safety.applied(id, entry);
  }

  /**
   * Describes the first violation, and attaches the events that led to it to the test.
   * Returns undefined if there was none.
   */
  findViolation(): string | undefined {
    this.#checkConvergence();
    attachTrace(() => this.cluster.trace.sentences(0, isNotDelivery));
    attachCalls(() => this.#latestEvents);
    return this.#violation;
  }

  #checkConvergence(): void {
    const nodes = this.cluster.ids.map((id) => this.cluster.node(id));
    const [longest] = nodes
      .map(({ snapshot }) => snapshot)
      .sort((a, b) => b.entries.length - a.entries.length);
    const behind = nodes.find(({ snapshot }) => !isSameLog(snapshot, longest!));
    if (!behind) return;
    this.#reportViolation(
      `The network has recovered and the last write was ${convergenceTicks} ticks ago, but node ${behind.start.id} ${describeLog(behind.snapshot)}, while another ${describeLog(longest!)}.`,
    );
  }

  #reportViolation(description: string): void {
    if (this.#violation !== undefined) return;
    const { trace } = this.cluster;
    this.#violation = description;
    this.#latestEvents = trace.sentences(0, isNotDelivery).slice(-maxTraceLines);
  }
}

const maxTraceLines = 12;

function isNotDelivery({ what }: TracedEvent): boolean {
  return what !== 'arrived' && what !== 'doubled';
}

function isSameLog(a: SavedLog, b: SavedLog): boolean {
  return a.applied === b.applied && JSON.stringify(a.entries) === JSON.stringify(b.entries);
}

function describeLog({ entries, applied }: SavedLog): string {
  return `has ${entries.length} entries, the last from term ${entries.at(-1)?.term ?? 0}, and has applied ${applied}`;
}
