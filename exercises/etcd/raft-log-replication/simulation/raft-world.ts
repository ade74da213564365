import {
  type MsgVoteResp,
  type Random,
  type SafetyProperty,
  seededRandom,
  type Violation,
} from 'course/kit';
import { type Choice, type Frame, plural, type SimulationRun, t } from '#simulation';
import { listChoices, listFreePlayChoices } from './choices.ts';
import { drawRaftCluster } from './cluster-picture.ts';
import { describeChanges } from './describe-changes.ts';
import { describeIdle } from './describe-idle.ts';
import { ElectionTimers } from './election-timers.ts';
import { narrateTrace } from './narrate-trace.ts';
import { type Flaw, type PeerView, type RaftClasses, timing } from './peer.ts';
import { delayTicks, findLeaders, RaftCluster, splitForPartition } from './raft-cluster.ts';
import { buildRaftPanel } from './raft-panel.ts';
import { SafetyMonitor } from './safety-monitor.ts';

/** The odds of each random event per tick, as one in N. */
const odds = { proposal: 8, crash: 45, restart: 9 } as const;
/** Long enough for any election timeout, and for a second round after a split vote. */
const maxWaitTicks = 4 * timing.electionTick;

/**
 * Simulates a Raft cluster with random proposals and crashes, all determined by the seed. One step
 * is one tick. The cluster logs its events in a trace, and the narration is built from the new
 * events and from changes to `views`, the snapshots of each node's state.
 */
export class RaftWorld implements SimulationRun {
  private readonly random: Random;
  private cluster!: RaftCluster;
  private safetyMonitor!: SafetyMonitor;
  private electionTimers!: ElectionTimers;
  views: readonly PeerView[] = [];
  narration: string[] = [];
  /** The part of the latest tick's narration that leaves out routine messages. */
  private highlights: readonly string[] = [];
  /** The number of trace events narrated so far. */
  private narratedCount = 0;
  /**
   * The node that crashed at random and will restart at random. A node that the user stops stays
   * stopped.
   */
  private crashed: number | null = null;
  /** Set by the user's first choice. It turns off random crashes. */
  private isManual = false;

  /** `flaw` is only given in a challenge, where nothing happens at random. It may be empty. */
  constructor(
    private readonly classes: RaftClasses,
    private readonly seed: number,
    private readonly flaw?: Flaw,
  ) {
    this.random = seededRandom(seed);
    this.reset(3);
  }

  get tick(): number {
    return this.cluster.nodes.trace.tick;
  }

  /** Every response to a vote request so far. */
  get votes(): MsgVoteResp[] {
    return this.cluster.nodes.trace.events.flatMap((event) =>
      event.what === 'sent' && event.message.type === 'MsgVoteResp' ? [event.message] : [],
    );
  }

  findViolation(property: SafetyProperty): Violation | undefined {
    return this.safetyMonitor.violations.find((violation) => violation.property === property);
  }

  step(): void {
    if (!this.flaw) {
      this.crashOrRestartRandomly();
      if (this.random.intn(odds.proposal) === 0) this.proposeToLeader();
    }
    this.cluster.nodes.tick();
    this.narrate();
  }

  /** Takes at least one step. Only the last one is narrated in full. */
  runUntil(isDone: () => boolean, maxTicks: number): void {
    const highlights: string[] = [];
    let ticks = 1;
    this.step();
    while (ticks < maxTicks && !isDone()) {
      highlights.push(...this.highlights);
      this.step();
      ticks += 1;
    }
    const passed = plural('{count} tick passes.', '{count} ticks pass.', ticks);
    this.narration = [passed, ...highlights, ...this.narration];
  }

  choices(): Choice[] {
    const { cluster, views } = this;
    return [
      ...listChoices(cluster, views),
      ...(this.flaw ? [] : listFreePlayChoices(cluster, views)),
    ];
  }

  choose(id: string): void {
    if (id === 'wait') {
      this.runUntilRoleChanges();
      return;
    }
    const isFirstChoice = !this.isManual && !this.flaw;
    this.isManual = true;
    this.applyChoice(id);
    if (isFirstChoice && this.isManual)
      this.narration.push(
        t('From now on, nodes no longer crash at random. You decide what happens.'),
      );
  }

  frame(): Frame {
    const panel = buildRaftPanel(this.cluster.nodes, this.views, this.electionTimers);
    return { sentences: this.narration, picture: drawRaftCluster(panel), panels: [panel] };
  }

  /**
   * Starts a new cluster. Nothing happens before the first election timeout, so it skips ahead to
   * just before that.
   */
  private reset(size: 3 | 5): void {
    const config = { classes: this.classes, flaw: this.flaw ?? {} };
    this.cluster = new RaftCluster(config, size, this.random, this.seed);
    this.safetyMonitor = new SafetyMonitor();
    this.electionTimers = new ElectionTimers();
    this.narratedCount = 0;
    this.crashed = null;
    this.isManual = false;
    const { nodes } = this.cluster;
    for (let tick = 0; tick < timing.electionTick - 2; tick++) nodes.tick();
    this.electionTimers.advanceTo(nodes.trace.tick);
    this.views = this.cluster.views();
    const ticks = nodes.trace.tick;
    this.narration =
      size === 3
        ? [
            t(
              'Three nodes start with empty logs in term 0. They have been waiting for a leader for {ticks} ticks.',
              { ticks },
            ),
            t('Two of them make a majority.'),
          ]
        : [
            t(
              'Five nodes start with empty logs in term 0. They have been waiting for a leader for {ticks} ticks.',
              { ticks },
            ),
            t('Three of them make a majority.'),
          ];
  }

  private runUntilRoleChanges(): void {
    const listRoles = () => this.views.map(({ running, role }) => running && role).join();
    const before = listRoles();
    this.runUntil(() => listRoles() !== before, maxWaitTicks);
    if (listRoles() === before) this.narration.push(t('No role has changed.'));
  }

  private applyChoice(id: string): void {
    const [verb, number] = id.split('-');
    const node = Number(number);
    switch (verb) {
      case 'three':
      case 'five':
        this.reset(verb === 'three' ? 3 : 5);
        break;
      case 'hold':
        this.narration = [
          plural(
            '{count} message from node {id} will arrive {ticks} ticks late.',
            '{count} messages from node {id} will arrive {ticks} ticks late.',
            this.cluster.delayMessages(node),
            { id: node, ticks: delayTicks },
          ),
        ];
        break;
      case 'storm':
      case 'calm':
        this.cluster.setLossy(verb === 'storm');
        this.narration = [
          verb === 'storm'
            ? t('From now on, one in three messages is dropped.')
            : t('Messages are no longer dropped at random.'),
        ];
        break;
      default:
        this.applyTracedChoice(verb, node);
        this.narrate();
    }
  }

  /**
   * Applies a choice whose narration comes from the trace. `cut` and `join` isolate and reconnect
   * one node, `part` partitions the network, and `mend` heals it.
   */
  private applyTracedChoice(verb: string | undefined, node: number): void {
    const { cluster } = this;
    if (verb === 'part' || verb === 'mend') cluster.loseCutMessages();
    if (verb === 'propose') cluster.propose(node);
    else if (verb === 'stop') cluster.nodes.stop(node);
    else if (verb === 'start') this.start(node);
    else if (verb === 'cut') cluster.isolate(node);
    else if (verb === 'join') cluster.reconnect(node);
    else if (verb === 'part') cluster.nodes.network.part(...splitForPartition(this.views));
    else if (verb === 'mend') cluster.nodes.network.mendAll();
  }

  /** Narrates the external events, the resulting state changes and the messages sent. */
  private narrate(): void {
    const { trace } = this.cluster.nodes;
    const previousViews = this.views;
    this.views = this.cluster.views();
    const { events, external, lost, sent, votes, heartbeats } = narrateTrace(
      this.narratedCount,
      trace,
    );
    this.narratedCount = trace.events.length;
    this.electionTimers.advanceTo(trace.tick);
    this.electionTimers.observe(events, this.views);
    const violations = this.safetyMonitor.observe(events, this.views, this.cluster.apply());
    const { beforeMessages, afterMessages } = describeChanges(previousViews, this.views);
    // In a challenge, a violation is no bug, and the challenge reports the one that it's after.
    const changes = [...beforeMessages, ...(this.flaw ? [] : violations)];
    this.highlights = [...external, ...changes, ...votes];
    this.narration = [...external, ...lost, ...changes, ...sent, ...afterMessages];
    if (this.narration.length === 0) this.narration = [...heartbeats];
    if (this.narration.length === 0)
      this.narration = [describeIdle(this.cluster, this.views, this.electionTimers)];
  }

  private crashOrRestartRandomly(): void {
    const { nodes } = this.cluster;
    const crashes = this.random.intn(odds.crash) === 0;
    if (this.crashed !== null) {
      if (this.random.intn(odds.restart) === 0) this.start(this.crashed);
    } else if (crashes && !this.isManual) {
      const leader = findLeaders(this.views)[0]?.id;
      this.crashed = leader ?? nodes.running[this.random.intn(nodes.running.length)]!;
      nodes.stop(this.crashed);
    }
  }

  private start(id: number): void {
    this.cluster.nodes.start(id);
    if (this.crashed === id) this.crashed = null;
  }

  private proposeToLeader(): void {
    const leaders = findLeaders(this.views);
    if (leaders.length > 0) this.cluster.propose(leaders[this.random.intn(leaders.length)]!.id);
  }
}
