import { it } from 'vitest';
import { loadReferences } from '../client/load-references.ts';
import { simulateCluster } from '../client/simulate-cluster.ts';
import { runScenario } from './testing/convergence/run-scenario.ts';
import { TimedMachine } from './testing/convergence/timed-machine.ts';

const range = process.env.CONVERGENCE_SEEDS ?? '1-8';
const [first = 0, last = first] = range.split('-').map(Number);
if (!/^\d+(-\d+)?$/.test(range) || last < first)
  throw new Error(
    `CONVERGENCE_SEEDS is "${range}". Set it to a seed or a range, such as 17 or 1-300.`,
  );
const seeds = Array.from({ length: last - first + 1 }, (_, index) => first + index);

it.each(seeds)('converges after random faults stop, with seed %i', async (seed) => {
  await runScenario(simulateCluster(await loadReferences(), TimedMachine), seed);
});
