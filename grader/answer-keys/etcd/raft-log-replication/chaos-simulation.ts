import { lockstep, type Message, type NodeCall } from 'course/kit';
import { type BatchedNode, getOutgoingMessages, type Turn } from './batched-node.ts';
import { type ClusterOptions, ClusterRun, convergenceTicks } from './cluster-run.ts';
import { callLogs, expectResultShape, type LogCall, type LogClass } from './log-calls.ts';

/** Called with every call on a node's log and its result. */
export type LogCallListener = (node: BatchedNode, call: LogCall, result: unknown) => void;

const chaosTicks = 45;
/**
 * Enough for any election: each round takes at most ten ticks, and half of the rounds produce a
 * leader.
 */
const maxRecoveryTicks = 400;

/**
 * Tests the learner's Raft log by running several clusters through a chaos phase (crashes,
 * partitions, and lost, duplicated or reordered messages), then letting them recover. Each
 * `ClusterRun` injects one cluster's faults and checks its safety. The logs live in a sandbox, so
 * during a tick each node only queues its log calls (its turn), and all turns then run in one
 * batch.
 */
export class ChaosSimulation {
  readonly runs: ClusterRun[];
  readonly #runsByVoters: ReadonlyMap<readonly number[], ClusterRun>;

  constructor(
    seed: number,
    options: readonly ClusterOptions[],
    private readonly Log: LogClass,
    private readonly onLogCall: LogCallListener = () => {},
  ) {
    this.runs = options.map((clusterOptions, i) => new ClusterRun(seed + i, clusterOptions));
    this.#runsByVoters = new Map(this.runs.map((run) => [run.cluster.ids, run]));
  }

  run(): void {
    const perform = (calls: readonly NodeCall<BatchedNode>[]) => this.#perform(calls);
    const clusters = this.runs.map(({ cluster }) => cluster);
    lockstep(clusters, chaosTicks, { perform, before: (_, i) => this.runs[i]!.injectFaults() });
    for (const run of this.runs) run.stopFaults();
    for (
      let tick = 0;
      tick < maxRecoveryTicks && !this.runs.every((run) => run.hasAgreedLeader);
      tick += 1
    )
      lockstep(clusters, 1, { perform });
    for (const run of this.runs) run.propose();
    lockstep(clusters, convergenceTicks, { perform });
  }

  /**
   * Performs all the clusters' due calls in one round trip to the sandbox. A node's messages go out
   * at the end of its tick.
   */
  #perform(calls: readonly NodeCall<BatchedNode>[]): Message[][] {
    const nodes = [...new Set(calls.map(({ on }) => on))];
    const sent = new Map(nodes.map((node) => [node, [] as Message[]]));
    const turns = nodes.map((node) => runTurn(node, calls));
    for (const [i, messages] of this.#flushLogCalls(turns).entries()) sent.set(nodes[i]!, messages);
    return calls.map(({ on, method }) => (method === 'tick' ? sent.get(on)! : []));
  }

  /**
   * Makes the deferred log calls, reads back whatever they may have changed, and returns the
   * messages to send for each turn.
   */
  #flushLogCalls(turns: readonly Turn[]): Message[][] {
    const batches = turns.map(({ node, calls }) => {
      return { on: node, calls: [...calls, ...getFollowUpReads(calls)] };
    });
    const results = callLogs(this.Log, batches);
    return turns.map((turn, i) => {
      for (const [callIndex, call] of batches[i]!.calls.entries()) {
        expectResultShape(call, results[i]![callIndex]);
        this.onLogCall(turn.node, call, results[i]![callIndex]);
      }
      const run = this.#runsByVoters.get(turn.node.start.voters)!;
      run.observeTurn(turn, results[i]!.slice(turn.calls.length));
      return getOutgoingMessages(turn, results[i]!).map((message) => run.limitSize(message));
    });
  }
}

/**
 * Delivers everything that's due for a node. Ticks and vote requests go first, because the election
 * reads the log and only sees it as of the previous tick. That's allowed, since the network may
 * reorder what arrives within a tick.
 */
function runTurn(node: BatchedNode, calls: readonly NodeCall<BatchedNode>[]): Turn {
  const due = calls.filter(({ on }) => on === node);
  for (const { method, args } of [...due.filter(readsLog), ...due.filter(ignoresLog)]) {
    if (method === 'tick') node.tick();
    else node.step(args[0]!);
  }
  return node.takeTurn();
}

function readsLog({ method, args }: NodeCall<BatchedNode>): boolean {
  return method === 'tick' || args[0]!.type === 'MsgVote';
}

function ignoresLog(call: NodeCall<BatchedNode>): boolean {
  return !readsLog(call);
}

/**
 * Returns the reads needed after these calls: the newly committed entries and the log, if the calls
 * may have changed them.
 */
function getFollowUpReads(calls: readonly LogCall[]): LogCall[] {
  const types = calls.map(([name, arg]) => (name === 'step' ? (arg as Message).type : name));
  if (types.some((type) => logChangingCalls.has(type)))
    return [['takeCommitted'], ['get', 'entries']];
  return types.some((type) => commitChangingCalls.has(type)) ? [['takeCommitted']] : [];
}

const logChangingCalls = new Set<string>(['MsgApp', 'propose', 'becomeLeader']);
const commitChangingCalls = new Set<string>(['MsgAppResp', 'MsgHeartbeat']);
