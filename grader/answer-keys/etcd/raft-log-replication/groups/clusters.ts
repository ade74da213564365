import { expect, it } from 'vitest';
import { Replication } from '#exercise/etcd/raft-log-replication';
import { seed } from '#suite';
import { AnyNetwork } from '../any-network.ts';
import { expectSameLives, recordedLives } from '../lives.ts';

/** Whole clusters in a bad network. */
export function clusters(): void {
  it('follows the rules on every call, whatever the network does', () => {
    const plans = [
      { size: 5, electionTick: 3 },
      { size: 4, electionTick: 5 },
    ];
    expectSameLives(Replication, recordedLives(plans));
  });

  it('never violates a safety property, and converges once the network recovers', () => {
    const plans = [
      { size: 3, electionTick: 3 },
      { size: 4, electionTick: 5 },
      { size: 5, electionTick: 5 },
    ];
    const network = new AnyNetwork(seed(), plans, Replication);
    network.run();
    const findings = network.runs.flatMap((run) => run.finding() ?? []);
    expect(findings.length, findings[0]).toBe(0);
  });
}
