import { it } from 'vitest';
import { splitCases } from '../../test/support/nightly.ts';
import { listSeeds } from '../../test/support/seeds.ts';
import { loadReferences } from '../client/load-references.ts';
import { simulateCluster } from '../client/simulate-cluster.ts';
import { runScenario } from './testing/convergence/run-scenario.ts';
import { TimedMachine } from './testing/convergence/timed-machine.ts';

const seeds = listSeeds('CONVERGENCE_SEEDS', '1-8');

for (const [seed, tier] of splitCases(seeds, 2))
  it(`converges after random faults stop, with seed ${seed}`, tier, async () => {
    await runScenario(simulateCluster(await loadReferences(), TimedMachine), seed);
  });
