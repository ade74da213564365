import { describe, expect, it } from 'vitest';
import { seededRandom } from '../random.ts';
import { Cluster, type ClusterNode, lockstep, type NodeCall, performInPlace } from './cluster.ts';
import { calm, disturb } from './faults.ts';
import type { Message } from './message.ts';
import { BlankTrace } from './trace.ts';

/**
 * A fake node that sends its neighbor a heartbeat on every tick and responds to heartbeats. `ticks`
 * survives a restart, like state on disk.
 */
class RingNode implements ClusterNode {
  received = 0;
  constructor(
    readonly id: number,
    readonly size: number,
    readonly ticks = { count: 0 },
  ) {}
  tick(): Message[] {
    this.ticks.count += 1;
    const to = (this.id % this.size) + 1;
    return [{ type: 'MsgHeartbeat', from: this.id, to, term: this.ticks.count, commit: 0 }];
  }
  step({ type, from, term }: Message): Message[] {
    this.received += 1;
    if (type !== 'MsgHeartbeat') return [];
    return [{ type: 'MsgHeartbeatResp', from: this.id, to: from, term }];
  }
}

function createRing(size: number, seed = 1, trace?: BlankTrace): Cluster<RingNode> {
  const ids = Array.from({ length: size }, (_, i) => i + 1);
  return new Cluster(
    ids,
    seededRandom(seed),
    (id, before?: RingNode) => new RingNode(id, size, before?.ticks),
    trace,
  );
}

describe('Cluster', () => {
  it('delivers a node’s messages before its tick, and sends the results', () => {
    const cluster = createRing(2);
    expect(cluster.due().map(({ id, method }) => [id, method])).toEqual([
      [1, 'tick'],
      [2, 'tick'],
    ]);
    cluster.took([cluster.node(1).tick(), []]);
    expect(cluster.due().map(({ id, method }) => [id, method])).toEqual([
      [1, 'tick'],
      [2, 'step'],
      [2, 'tick'],
    ]);
  });

  it('drops messages to a stopped node, and restarts it with only its persisted state', () => {
    const cluster = createRing(2);
    for (let i = 0; i < 3; i += 1) cluster.tick();
    expect(cluster.node(2)).toMatchObject({ received: 3, ticks: { count: 3 } });
    cluster.stop(2);
    cluster.stop(2);
    expect([cluster.running, cluster.stopped]).toEqual([[1], [2]]);
    cluster.tick();
    cluster.start(2);
    cluster.start(2);
    expect(cluster.node(2)).toMatchObject({ received: 0, ticks: { count: 3 } });
    expect(cluster.trace.sentences().at(-2)).toBe(
      'Tick 4: node 1 sends node 2 its heartbeat as leader of term 4.',
    );
    expect(cluster.trace.sentences()).toContain(
      'Tick 4: the heartbeat from node 1 in term 3 does not reach node 2: the node is down.',
    );
  });

  it('behaves the same with a BlankTrace, which records nothing', () => {
    const traced = createRing(2);
    const blank = createRing(2, 1, new BlankTrace());
    for (const cluster of [traced, blank]) {
      for (let i = 0; i < 5; i += 1) cluster.tick();
    }
    expect(blank.node(1)).toEqual(traced.node(1));
    expect(blank.trace).toMatchObject({ tick: 5, events: [] });
  });

  it('throws for an unknown node ID', () => {
    expect(() => createRing(3).node(4)).toThrow('this cluster has no node 4, only 1, 2, 3');
  });
});

describe('lockstep', () => {
  it('matches running each cluster separately, with one perform call per tick', () => {
    const separate = [createRing(3, 1), createRing(4, 2)];
    for (const cluster of separate) {
      for (let i = 0; i < 20; i += 1) cluster.tick();
    }
    const together = [createRing(3, 1), createRing(4, 2)];
    let performCalls = 0;
    const perform = (calls: readonly NodeCall<RingNode>[]) => {
      performCalls += 1;
      return performInPlace(calls);
    };
    lockstep(together, 20, { perform });
    expect(performCalls).toBe(20);
    expect(together.map(({ trace }) => trace.sentences())).toEqual(
      separate.map(({ trace }) => trace.sentences()),
    );
  });

  it('calls before and after around each cluster’s tick, passing the calls and their results', () => {
    const hookCalls: string[] = [];
    lockstep([createRing(2), createRing(3)], 2, {
      before: (cluster, number) =>
        hookCalls.push(`${number} before tick ${cluster.trace.tick + 1}`),
      after: (_, number, calls, results) =>
        hookCalls.push(
          `${number}: ${calls.map(({ method }) => method)}: ${results.flat().length} sent`,
        ),
    });
    expect(hookCalls).toEqual([
      '0 before tick 1',
      '1 before tick 1',
      '0: tick,tick: 2 sent',
      '1: tick,tick,tick: 3 sent',
      '0 before tick 2',
      '1 before tick 2',
      '0: step,tick,step,tick: 4 sent',
      '1: step,tick,step,tick,step,tick: 6 sent',
    ]);
  });
});

describe('fault injection', () => {
  const highRates = { stop: 0.2, start: 0.2, part: 0.2, mend: 0.2 };

  it('disturb injects every kind of fault, deterministically for a given seed', () => {
    const run = (seed: number) => {
      const cluster = createRing(3);
      const random = seededRandom(seed);
      lockstep([cluster], 40, { before: () => disturb(cluster, random, highRates) });
      return cluster.trace;
    };
    const kinds = new Set(run(1).events.map(({ what }) => what));
    for (const kind of ['stopped', 'started', 'parted', 'whole', 'lost'] as const)
      expect(kinds).toContain(kind);
    expect(run(1).sentences()).toEqual(run(1).sentences());
    expect(run(1).sentences()).not.toEqual(run(2).sentences());
  });

  it('calm restarts all nodes and restores all links', () => {
    const cluster = createRing(3);
    cluster.network.weather = { loss: 1, duplication: 1, delay: [2, 3] };
    cluster.network.part([1], [2, 3]);
    cluster.stop(2);
    calm(cluster);
    expect(cluster.running).toEqual([1, 2, 3]);
    cluster.tick();
    cluster.tick();
    expect(cluster.ids.map((id) => cluster.node(id).received)).toEqual([1, 1, 1]);
  });
});
