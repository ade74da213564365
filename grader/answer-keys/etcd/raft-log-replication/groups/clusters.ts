import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { seed } from '#suite';
import { ChaosSimulation } from '../chaos-simulation.ts';
import { expectReplayToMatch, recordLogCalls } from '../recordings.ts';

/** Runs whole clusters on a faulty network. */
export function testClusters(): void {
  it('follows the rules on every call, whatever the network does', () => {
    const options = [
      { size: 5, electionTick: 3 },
      { size: 4, electionTick: 5 },
    ];
    expectReplayToMatch(Replication, recordLogCalls(options));
  });

  it('never violates a safety property, and converges once the network recovers', () => {
    const options = [
      { size: 3, electionTick: 3 },
      { size: 4, electionTick: 5 },
      { size: 5, electionTick: 5 },
    ];
    const simulation = new ChaosSimulation(seed(), options, Replication);
    simulation.run();
    for (const run of simulation.runs) {
      const note = `A cluster of ${run.cluster.ids.length} nodes runs your code through crashes and network faults`;
      expect(
        run.findViolation() ?? 'none',
        `${note}. Compared: the first problem in that cluster`,
      ).toBe('none');
    }
  });
}
