import { BlankTrace, type Clock, Cluster, EtcdError, type Random } from 'course/kit';
import { cutLogs, fullnessOf } from './cut-logs.ts';
import { Member } from './member.ts';
import type { EtcdParts } from './parts.ts';
import { CommitLog } from './saved/commit-log.ts';
import { readSaved, type SavedLines } from './saved/saved-state.ts';
import { standForElection } from './stand-for-election.ts';
import { Standstill } from './standstill.ts';
import type { Write } from './write.ts';

const voters = [1, 2, 3];
/** More than any election takes, with votes split again and again. */
const mostTicks = 2000;
/** How often a member tries to lead. Others can win, for example because it does not have all entries yet. */
const mostElections = 5;
/** In so many ticks, all members carry out what one of them has. Their log can be cut only then. */
const ticksToCatchUp = 5;

/** The three members of etcd, which agree on every write. While a request waits for them, Raft's time passes. */
export class Members {
  readonly #cluster: Cluster<Member>;
  readonly #log: CommitLog | undefined;
  #running: readonly Member[] | undefined;
  #requests = 0;

  constructor(parts: EtcdParts, clock: Clock, random: Random, lines?: SavedLines) {
    let saved = lines && readSaved(lines);
    const log = saved && new CommitLog(saved.index);
    const startMember = (id: number, before?: Member) =>
      new Member({ parts, clock, voters, log }, id, before, saved);
    this.#cluster = new Cluster(voters, random, startMember, new BlankTrace());
    this.#log = log;
    // A member that starts again has a state of its own.
    saved = undefined;
  }

  get running(): readonly Member[] {
    this.#running ??= this.#cluster.running.map((id) => this.#cluster.node(id));
    return this.#running;
  }

  /** The writes that were committed since the last call, as lines. Empty if nothing was saved when this began. */
  takeLog(): readonly string[] {
    return this.#log?.take() ?? [];
  }

  /** The member that has carried out most. It has all that was ever answered, also when no majority runs. */
  get mostAdvanced(): Member {
    const all = this.#cluster.ids.map((id) => this.#cluster.node(id));
    return all.reduce((a, b) => (b.state.applied > a.state.applied ? b : a));
  }

  /** Ids of the members that have crashed. */
  get stopped(): readonly number[] {
    return this.#cluster.stopped;
  }

  stop(id: number): void {
    this.#cluster.stop(id);
    this.#running = undefined;
  }

  start(id: number): void {
    this.#cluster.start(id);
    this.#running = undefined;
  }

  /** A tick of 100 ms passes: messages arrive, timers run, and the members carry out what was committed. */
  tick(): void {
    this.#cluster.tick();
    for (const member of this.running) member.apply();
    const leader = this.presentLeader;
    if (leader) cutLogs(this.#cluster, leader);
  }

  /** The member that leads now; undefined during an election, and when no majority runs. */
  get presentLeader(): Member | undefined {
    return this.hasQuorum ? this.running.find(({ isReady }) => isReady) : undefined;
  }

  /** Waits until a member leads. Throws Standstill. */
  awaitLeader(): Member {
    return this.#until(() => this.presentLeader, 'a leader to be elected');
  }

  /** Lets a member lead. Gives the id of the member that leads afterwards: another one if `id` does not run. */
  moveLeader(id: number): number {
    for (let election = 0; election < mostElections; election++) {
      const leader = this.awaitLeader();
      const member = this.running.find((each) => each.id === id);
      if (!member || member === leader) return leader.id;
      standForElection(this.#cluster, member);
      this.tick();
    }
    return this.awaitLeader().id;
  }

  /** Proposes a write to the leader and waits for the answer. Throws the refusal, or Standstill. */
  write<T>(write: Write): T {
    const leader = this.awaitLeader();
    const request = { id: ++this.#requests, write };
    this.#cluster.took([leader.propose(request)]);
    const answer = this.#until(
      () => leader.answerTo(request.id),
      `request ${request.id} to be committed`,
    );
    // While clients write without a pause, a member always has an entry to carry out.
    for (let tick = 0; tick < ticksToCatchUp && fullnessOf(leader) > 2; tick++) this.tick();
    // A new error, whose stack begins with the client: the member did what it must.
    if ('refusal' in answer) throw new EtcdError(answer.refusal.code);
    return answer.value as T;
  }

  get hasQuorum(): boolean {
    return this.running.length > voters.length / 2;
  }

  /** Lets Raft's time pass until there is something. */
  #until<T>(what: () => T | undefined, name: string): T {
    if (!this.hasQuorum)
      throw new Standstill(
        `only ${this.running.length} of ${voters.length} etcd members are running`,
      );
    for (let tick = 0; tick < mostTicks; tick++) {
      const found = what();
      if (found !== undefined) return found;
      this.tick();
    }
    throw new Standstill(`etcd timed out after ${mostTicks} ticks waiting for ${name}`);
  }
}
