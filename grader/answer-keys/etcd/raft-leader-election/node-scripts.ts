import type { ElectionConfig, Message } from 'course/kit';
import { Election } from '#exercise/etcd/raft-leader-election';
import { batchAll } from '#suite';
import {
  applyCalls,
  type Call,
  createConfig,
  createNode,
  maxTimeoutTicks,
  type NodeState,
  repeatTick,
  stateFields,
  toBatchSteps,
  unwrapOutcomes,
  voteGranted,
  voteRequest,
} from './nodes.ts';

/** A script for one node: its configuration, and the ticks and messages that it receives. */
export interface NodeScript {
  readonly options?: Partial<ElectionConfig>;
  readonly calls: readonly Call[];
}

/** The messages that the node returned for each call, and its final state. */
export interface ScriptResult {
  readonly sent: readonly Message[][];
  readonly state: NodeState;
}

/** Runs several scripts, each on a new node, in one round trip to the sandbox. */
export function runScripts(nodeScripts: readonly NodeScript[]): ScriptResult[] {
  let length = 0;
  const stepLists = nodeScripts.map((nodeScript) => {
    const steps = toScriptSteps(nodeScript, length);
    length += steps.length;
    return steps;
  });
  const values = unwrapOutcomes<unknown>(batchAll(stepLists.flat()));
  return nodeScripts.map((_, i) => toScriptResult(values.splice(0, stepLists[i]!.length)));
}

/**
 * Runs the scripts and checks each result. A failing script is rerun by itself, so that the learner
 * sees only its calls.
 */
export function checkScripts(
  nodeScripts: readonly NodeScript[],
  check: (result: ScriptResult, index: number) => void,
): void {
  for (const [i, result] of runScripts(nodeScripts).entries()) {
    try {
      check(result, i);
    } catch (failure) {
      const { options, calls } = nodeScripts[i]!;
      check({ ...result, sent: applyCalls(createNode(options), ...calls) }, i);
      throw failure;
    }
  }
}

/** Converts a script to batch steps. `first` is the index of its first step within the batch. */
function toScriptSteps({ options, calls }: NodeScript, first: number) {
  return [
    { new: Election, args: [createConfig(options)] },
    ...toBatchSteps(first, calls),
    ...stateFields.map((get) => ({ on: first, get })),
  ];
}

function toScriptResult(values: readonly unknown[]): ScriptResult {
  const sent = values.slice(1, -stateFields.length) as Message[][];
  const stateValues = values.slice(-stateFields.length);
  const state = Object.fromEntries(stateFields.map((get, i) => [get, stateValues[i]]));
  return { sent, state: state as unknown as NodeState };
}

/**
 * Returns scripts that deliver `messages` to a follower, a candidate and a leader in `term`. The
 * follower has voted for node 3.
 */
export function scriptsForEachRole(
  term: number,
  messages: readonly Message[],
  overrides: Partial<ElectionConfig> = {},
): [string, NodeScript][] {
  const options = { hardState: { term: term - 1, vote: 0 }, ...overrides };
  const request = voteRequest(3, term, overrides.log);
  const votes = [voteGranted(2, term), voteGranted(3, term)];
  const timeout = repeatTick(maxTimeoutTicks);
  return [
    ['follower', { options, calls: [request, ...messages] }],
    ['candidate', { options, calls: [...timeout, ...messages] }],
    ['leader', { options, calls: [...timeout, ...votes, ...messages] }],
  ];
}
