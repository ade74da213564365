import { type Random, seededRandom } from 'course/kit';
import { type Choice, type Frame, plural, type SimulationRun, t } from '#simulation';
import { listChoices } from './choices.ts';
import { drawRaftCluster } from './cluster-picture.ts';
import { describeChanges } from './describe-changes.ts';
import { ElectionTimers } from './election-timers.ts';
import { narrateTrace } from './narrate-trace.ts';
import { type PeerView, type RaftClasses, timing } from './peer.ts';
import { delayTicks, findLeaders, RaftCluster, splitForPartition } from './raft-cluster.ts';
import { buildRaftPanel } from './raft-panel.ts';
import { SafetyMonitor } from './safety-monitor.ts';

/** The odds of each random event per tick, as one in N. */
const odds = { proposal: 8, crash: 45, restart: 9 } as const;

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
  private views: readonly PeerView[] = [];
  private narration: string[] = [];
  /** The number of trace events narrated so far. */
  private narratedCount = 0;
  /**
   * The node that crashed at random and will restart at random. A node that the user stops stays
   * stopped.
   */
  private crashed: number | null = null;
  /** Set by the user's first choice. It turns off random crashes. */
  private isManual = false;

  constructor(
    private readonly classes: RaftClasses,
    private readonly seed: number,
  ) {
    this.random = seededRandom(seed);
    this.reset(3);
  }

  step(): void {
    this.crashOrRestartRandomly();
    if (this.random.intn(odds.proposal) === 0) this.proposeToLeader();
    this.cluster.nodes.tick();
    this.narrate();
  }

  choices(): Choice[] {
    return listChoices(this.cluster, this.views);
  }

  choose(id: string): void {
    const isFirstChoice = !this.isManual;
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
    this.cluster = new RaftCluster(this.classes, size, this.random, this.seed);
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
    const { events, before, after } = narrateTrace(this.narratedCount, trace);
    this.narratedCount = trace.events.length;
    this.electionTimers.observe(events, this.views);
    this.electionTimers.advanceTo(trace.tick);
    const violations = this.safetyMonitor.findViolations(events, this.views, this.cluster.apply());
    const { beforeMessages, afterMessages } = describeChanges(previousViews, this.views);
    this.narration = [...before, ...beforeMessages, ...violations, ...after, ...afterMessages];
    if (this.narration.length === 0) this.narration = [this.describeIdle()];
  }

  private describeIdle(): string {
    const { length } = this.cluster.nodes.network.flights;
    if (length > 0)
      return plural(
        'No node sends anything new. {count} message is still in flight.',
        'No node sends anything new. {count} messages are still in flight.',
        length,
      );
    if (findLeaders(this.views).length > 0) return t('No node sends anything.');
    const maxWait = Math.max(...this.views.map(({ id }) => this.electionTimers.elapsed(id)));
    const { electionTick } = timing;
    return plural(
      "There's no leader, and no node sends anything. The longest wait so far is {count} tick. After {min} to {max} ticks, a node asks for votes.",
      "There's no leader, and no node sends anything. The longest wait so far is {count} ticks. After {min} to {max} ticks, a node asks for votes.",
      maxWait,
      { min: electionTick, max: 2 * electionTick - 1 },
    );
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
