// Builders for the learner's Raft election nodes and their messages. The node under test is node 1,
// so incoming messages are addressed to it. Nodes live in a sandbox where each round trip is slow,
// so calls are sent in batches. A node's hard state is the term and vote that survive a restart.
import type { ElectionConfig, ElectionHalf, LogEnd, Message, RaftRole } from 'course/kit';
import { expect } from 'vitest';
import { Election } from '#exercise/etcd/raft-leader-election';
import { batchAll, callAll } from '#suite';

/** The minimum election timeout, in ticks, of the nodes in these tests. */
export const electionTick = 5;
/** The longest possible election timeout: enough ticks for one election, but not for two. */
export const maxTimeoutTicks = 2 * electionTick - 1;
export const heartbeatTick = 2;

export const emptyLog: LogEnd = { lastIndex: 0, lastTerm: 0 };

/** A log that a test can extend while its node is running. */
export class GrowingLog implements LogEnd {
  end = emptyLog;

  get lastIndex(): number {
    return this.end.lastIndex;
  }

  get lastTerm(): number {
    return this.end.lastTerm;
  }
}

type Options = Partial<ElectionConfig>;

/**
 * Builds a configuration, by default for node 1 of three. The fields in `options` come early, so
 * that they stand out when it's printed.
 */
export function createConfig(options: Options = {}): ElectionConfig {
  const leadingFields = { id: 1, voters: voterIds(3), ...options };
  return { ...leadingFields, electionTick, heartbeatTick, seed: 1, log: emptyLog, ...options };
}

export function voterIds(size: number): number[] {
  return Array.from({ length: size }, (_, i) => i + 1);
}

export function createNode(options?: Options): Election {
  return new Election(createConfig(options));
}

/** A call on a node: a tick or an incoming message. */
export type Call = 'tick' | Message;

/** Returns `count` tick calls. */
export function repeatTick(count: number): Call[] {
  return Array.from({ length: count }, () => 'tick' as const);
}

/** Converts calls to batch steps. `on` is the node, or the index of the step that creates it. */
export function toBatchSteps(on: object | number, calls: readonly Call[]) {
  return calls.map((call) =>
    call === 'tick' ? { on, method: 'tick' } : { on, method: 'step', args: [call] },
  );
}

/** Creates a node and applies the calls in one round trip to the sandbox. */
export function createNodeWithCalls(options: Options, ...calls: readonly Call[]): Election {
  const construct = { new: Election, args: [createConfig(options)] };
  return callAll([construct, ...toBatchSteps(0, calls)])[0] as Election;
}

/** Applies the calls in one round trip, and returns the messages that each one produced. */
export function applyCalls(node: ElectionHalf, ...calls: readonly Call[]): Message[][] {
  return callAll(toBatchSteps(node, calls)) as Message[][];
}

/** Creates a follower that hasn't voted, in term 1 by default, then applies the calls. */
export function createFollower(options: Options = {}, ...calls: readonly Call[]): Election {
  return createNodeWithCalls({ hardState: { term: 1, vote: 0 }, ...options }, ...calls);
}

/**
 * Creates a node and lets its election timeout expire, then applies the calls. It's a candidate in
 * term 1, or in the term after its hard state's.
 */
export function createCandidate(options: Options = {}, ...calls: readonly Call[]): Election {
  return createNodeWithCalls(options, ...repeatTick(maxTimeoutTicks), ...calls);
}

/** Creates a candidate and gives it every other node's vote, then applies the calls. */
export function createLeader(options: Options = {}, ...calls: readonly Call[]): Election {
  const { voters, hardState } = createConfig(options);
  const term = (hardState?.term ?? 0) + 1;
  const votes = voters.slice(1).map((from) => voteGranted(from, term));
  return createCandidate(options, ...votes, ...calls);
}

/** Returns the values of a batch, or throws the first error that the learner's code threw. */
export function unwrapOutcomes<Value>(outcomes: ReturnType<typeof batchAll>): Value[] {
  return outcomes.map((outcome) => {
    if ('error' in outcome) throw outcome.error;
    return outcome.value as Value;
  });
}

/** Returns `count` ticks, each preceded by `message`. */
export function ticksWith(count: number, message: Message): Call[] {
  return Array.from({ length: count }, () => [message, 'tick' as const]).flat();
}

/** A node's publicly visible state. */
export interface NodeState {
  readonly role: RaftRole;
  readonly term: number;
  readonly vote: number;
  readonly leader: number;
}

export const stateFields = ['role', 'term', 'vote', 'leader'] as const;

export function readState(node: ElectionHalf): NodeState {
  const values = unwrapOutcomes(batchAll(stateFields.map((get) => ({ on: node, get }))));
  return Object.fromEntries(stateFields.map((get, i) => [get, values[i]])) as unknown as NodeState;
}

/** Expects the node's state to include these fields. */
export function expectState(node: ElectionHalf, expected: Partial<NodeState>, note: string): void {
  expect(readState(node), `${note} Compared: the node's state afterward`).toMatchObject(expected);
}

export function voteRequest(from: number, term: number, end: LogEnd = emptyLog): Message {
  return { type: 'MsgVote', from, to: 1, term, index: end.lastIndex, logTerm: end.lastTerm };
}

export function voteGranted(from: number, term: number): Message {
  return { type: 'MsgVoteResp', from, to: 1, term, reject: false };
}

export function voteRejected(from: number, term: number): Message {
  return { type: 'MsgVoteResp', from, to: 1, term, reject: true };
}

export function heartbeat(from: number, term: number): Message {
  return { type: 'MsgHeartbeat', from, to: 1, term, commit: 0 };
}

/**
 * Builds a MsgApp from a leader whose log is ahead of the node's, which doesn't affect the
 * election.
 */
export function append(from: number, term: number): Message {
  const entries = [{ index: 8, term, data: 'x' }];
  return { type: 'MsgApp', from, to: 1, term, index: 7, logTerm: term, entries, commit: 7 };
}

/** Builds the responses that aren't votes. Only their term matters to the election. */
export function nonVoteResponses(from: number, term: number): Message[] {
  const zeroFields = { index: 0, rejectHint: 0, logTerm: 0 };
  return [
    { type: 'MsgAppResp', from, to: 1, term, ...zeroFields, reject: false },
    { type: 'MsgAppResp', from, to: 1, term, ...zeroFields, reject: true },
    { type: 'MsgHeartbeatResp', from, to: 1, term },
  ];
}

/** Builds node 1's response to a vote request. */
export function voteResponse(to: number, term: number, reject: boolean): Message {
  return { type: 'MsgVoteResp', from: 1, to, term, reject };
}
