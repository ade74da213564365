import { bindMethods } from '../bind-methods.ts';
import type { RaftRole } from './halves.ts';
import type { Entry, Message } from './message.ts';

/** Raft's safety properties (the paper's Figure 3), plus the voting rule that the first one depends on. */
export const safetyProperties = {
  'One vote': 'a node votes for at most one candidate in a term',
  'Election safety': 'a term has at most one leader',
  'Leader append-only': 'a leader only appends to its log and never changes or removes entries',
  'Log matching':
    'if two logs have an entry with the same index and term, they match up to that entry',
  'Leader completeness': 'a committed entry is in the log of every leader of a later term',
  'State machine safety': 'no two nodes apply different entries at the same index',
} as const;

export type SafetyProperty = keyof typeof safetyProperties;

/** A violation of a safety property. */
export interface Violation {
  readonly property: SafetyProperty;
  /** The term in which the violation occurred. */
  readonly term: number;
  /** A sentence describing it. */
  readonly seen: string;
}

/** A node's state after a call. */
export interface NodeView {
  readonly id: number;
  readonly role: RaftRole;
  readonly term: number;
  /** Its entire log, starting at index 1. */
  readonly log: readonly Entry[];
  readonly commit: number;
}

interface LeaderRecord {
  readonly id: number;
  /** The leader's log when it was last inspected. Absent if it never was. */
  log?: readonly Entry[];
}

/**
 * Monitors a running cluster and records every safety violation. Pass it whichever of these you have: the messages that
 * nodes send, each node's state after a call, and the entries that nodes apply. Each is enough to check some of the
 * properties.
 */
export class Safety {
  readonly violations: Violation[] = [];
  readonly #votes = new Map<string, number>();
  readonly #leaders = new Map<number, LeaderRecord>();
  readonly #entries = new Map<string, { entry: Entry; previousTerm: number }>();
  readonly #committed = new Map<number, { entry: Entry; term: number }>();
  readonly #applied = new Map<number, { entry: Entry; by: number }>();

  constructor() {
    bindMethods(this, Safety);
  }

  /** Checks a sent message, which reveals leaders and votes. */
  sent(message: Message): void {
    const { type, from, to, term } = message;
    if (type === 'MsgVote') this.#checkOneVote(from, term, from);
    if (type === 'MsgVoteResp' && !message.reject) this.#checkOneVote(from, term, to);
    if (type === 'MsgHeartbeat' || type === 'MsgApp') this.#checkOneLeader(from, term);
  }

  /** Checks a node's state after a call. */
  looked({ id, role, term, log, commit }: NodeView): void {
    this.#checkLogMatching(id, log);
    if (role === 'leader') this.#checkAppendOnly(id, term, log);
    for (const entry of log.slice(0, commit)) this.#recordCommit(entry, term);
    if (role === 'leader') this.#checkCompleteness(id, term, log);
  }

  /** Checks an entry that a node applied. */
  applied(id: number, entry: Entry): void {
    const other = this.#applied.get(entry.index);
    if (!other) this.#applied.set(entry.index, { entry, by: id });
    else if (!isSameEntry(other.entry, entry))
      this.#reportViolation(
        'State machine safety',
        entry.term,
        `node ${id} applies ${formatEntry(entry)}, but node ${other.by} applied ${formatEntry(other.entry)}`,
      );
  }

  #checkOneVote(id: number, term: number, candidate: number): void {
    const key = `${id} in ${term}`;
    const other = this.#votes.get(key) ?? candidate;
    this.#votes.set(key, other);
    if (other !== candidate)
      this.#reportViolation(
        'One vote',
        term,
        `node ${id} votes for node ${other} and then for node ${candidate} in term ${term}`,
      );
  }

  #checkOneLeader(id: number, term: number): LeaderRecord | undefined {
    const leader = this.#leaders.get(term) ?? { id };
    this.#leaders.set(term, leader);
    if (leader.id === id) return leader;
    this.#reportViolation(
      'Election safety',
      term,
      `node ${leader.id} and node ${id} both lead in term ${term}`,
    );
    return undefined;
  }

  #checkAppendOnly(id: number, term: number, log: readonly Entry[]): void {
    const leader = this.#checkOneLeader(id, term);
    if (!leader) return;
    const changed = leader.log?.find((entry, i) => !isSameEntry(entry, log[i]));
    leader.log = log;
    if (changed)
      this.#reportViolation(
        'Leader append-only',
        term,
        `node ${id}, leader of term ${term}, had ${formatEntry(changed)} and now has ${formatEntry(log[changed.index - 1])}`,
      );
  }

  #checkLogMatching(id: number, log: readonly Entry[]): void {
    for (const [i, entry] of log.entries()) {
      const previousTerm = log[i - 1]?.term ?? 0;
      const key = `${entry.index} of ${entry.term}`;
      const existing = this.#entries.get(key) ?? { entry, previousTerm };
      this.#entries.set(key, existing);
      if (existing.entry.data === entry.data && existing.previousTerm === previousTerm) continue;
      this.#reportViolation(
        'Log matching',
        entry.term,
        `node ${id} has ${formatEntry(entry)} after an entry of term ${previousTerm}, but ` +
          `another log has ${formatEntry(existing.entry)} after an entry of term ${existing.previousTerm}`,
      );
      return;
    }
  }

  #recordCommit(entry: Entry, term: number): void {
    const existing = this.#committed.get(entry.index);
    if (existing && existing.term <= term) return;
    this.#committed.set(entry.index, { entry, term });
    for (const [leaderTerm, { id, log }] of this.#leaders) {
      if (log) this.#checkCompleteness(id, leaderTerm, log);
    }
  }

  #checkCompleteness(id: number, term: number, log: readonly Entry[]): void {
    for (const { entry, term: commitTerm } of this.#committed.values()) {
      if (commitTerm >= term || isSameEntry(entry, log[entry.index - 1])) continue;
      this.#reportViolation(
        'Leader completeness',
        term,
        `${formatEntry(entry)} was committed in term ${commitTerm}, but node ${id}, leader of term ${term}, ` +
          `has ${formatEntry(log[entry.index - 1])}`,
      );
      return;
    }
  }

  #reportViolation(property: SafetyProperty, term: number, seen: string): void {
    if (
      !this.violations.some((existing) => existing.property === property && existing.seen === seen)
    )
      this.violations.push({ property, term, seen });
  }
}

function isSameEntry(a: Entry, b: Entry | undefined): boolean {
  return b !== undefined && a.index === b.index && a.term === b.term && a.data === b.data;
}

function formatEntry(entry: Entry | undefined): string {
  return entry ? `entry ${entry.index} (term ${entry.term}, "${entry.data}")` : 'no such entry';
}
