import { loadTrusted, SimulationRunner } from '../../../grader/browser.ts';
import type { ReferencePart } from '../reference-simulation.ts';

/** Creates a runner for reference solutions, which need no sandbox. */
export function createReferenceRunner(): SimulationRunner<ReferencePart> {
  return new SimulationRunner(({ id, reference }) => ({
    id,
    module: loadTrusted(reference, `${id}.js`),
    sandbox: null,
  }));
}
