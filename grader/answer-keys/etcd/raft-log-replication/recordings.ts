import type { Message, MsgAppResp } from 'course/kit';
import { expect } from 'vitest';
import { Replication as Reference } from '#reference/etcd/raft-log-replication';
import { attachCalls } from '#suite';
import type { BatchedNode, NodeStart } from './batched-node.ts';
import { ChaosSimulation } from './chaos-simulation.ts';
import type { ClusterOptions } from './cluster-run.ts';
import { callLogs, type LogCall, type LogClass } from './log-calls.ts';

/**
 * The calls made on one node's log between a start and the next stop, with the reference solution's
 * results.
 */
export interface Recording {
  readonly start: NodeStart;
  readonly calls: readonly LogCall[];
  readonly results: readonly unknown[];
}

/**
 * A fixed seed, found by search, whose recordings include rejections from longer logs and later
 * terms, majorities for an entry from an earlier term, messages that end below the commit index,
 * and restarts. Clusters of the learner's own nodes use the test run's seed instead.
 */
const recordingSeed = 4761;

/**
 * Runs a chaos simulation with the reference solution and records the calls on every node's log.
 */
export function recordLogCalls(options: readonly ClusterOptions[]): Recording[] {
  const recordings = new Map<
    BatchedNode,
    { start: NodeStart; calls: LogCall[]; results: unknown[] }
  >();
  const simulation = new ChaosSimulation(
    recordingSeed,
    options,
    Reference,
    (node, call, result) => {
      const recording = recordings.get(node) ?? { start: node.start, calls: [], results: [] };
      recordings.set(node, recording);
      recording.calls.push(call);
      recording.results.push(result);
    },
  );
  simulation.run();
  return [...recordings.values()];
}

/**
 * Replays the recordings on the class under test, in one round trip to the sandbox, and compares
 * every result.
 */
export function expectReplayToMatch(Replication: LogClass, recordings: readonly Recording[]): void {
  const batches = recordings.map(({ start, calls }) => ({ on: { start, log: undefined }, calls }));
  const results = callLogs(Replication, batches);
  for (const [i, recording] of recordings.entries()) expectSameResults(recording, results[i]!);
}

function expectSameResults(recording: Recording, results: readonly unknown[]): void {
  for (const [i, [name]] of recording.calls.entries()) {
    // The return value of becomeFollower is unspecified.
    if (
      name === 'becomeFollower' ||
      serializeResult(results[i]) === serializeResult(recording.results[i])
    )
      continue;
    attachCalls(() => listCalls(recording, i));
    expect(
      normalizeResult(results[i]),
      "The test replays one node's calls from a simulated cluster. Compared: the result of the last call",
    ).toEqual(normalizeResult(recording.results[i]));
  }
}

/** Serializes a result, because comparing strings is faster than a deep comparison. */
function serializeResult(result: unknown): string {
  return JSON.stringify(normalizeResult(result), comparedFields);
}

const comparedFields = [
  'type',
  'from',
  'to',
  'term',
  'index',
  'logTerm',
  'entries',
  'data',
  'commit',
  'reject',
  'rejectHint',
];

/** Lists the call that failed and the calls before it, without earlier reads. */
function listCalls({ start, calls }: Recording, failedIndex: number): string[] {
  const { id, voters, saved } = start;
  const before = calls
    .slice(0, failedIndex)
    .filter(([name]) => name !== 'get' && name !== 'takeCommitted');
  return [
    `new Replication(${id}, ${JSON.stringify(voters)}, a saved log of ${saved.entries.length} entries)`,
    ...[...before, calls[failedIndex]!].map(formatCall),
  ];
}

function formatCall([name, ...args]: LogCall): string {
  if (name === 'get') return String(args[0]);
  return `${name}(${args.map((arg) => JSON.stringify(arg)).join(', ')})`;
}

/**
 * Normalizes the unspecified parts of a result: the order of recipients, and the hint in a
 * successful MsgAppResp.
 */
function normalizeResult(result: unknown): unknown {
  if (!Array.isArray(result)) return result;
  return result.map(withoutHint).sort((a, b) => a?.to - b?.to);
}

function withoutHint(item: Message): Message {
  return item?.type === 'MsgAppResp' && !item.reject
    ? ({ ...item, rejectHint: 0, logTerm: 0 } satisfies MsgAppResp)
    : item;
}
