import * as kit from 'course/kit';
import type { Simulation } from '../../exercises/simulation/index.ts';
import { runCode } from '../bundle/run-code.ts';

/** A simulation with untyped parts. */
export type AnySimulation = Simulation<object, Readonly<Record<string, object>>>;

/** Evaluates a compiled simulation, which is trusted course code. */
export function loadSimulation(code: string): AnySimulation {
  const { simulation } = loadTrusted(code, 'simulation.js');
  if (!simulation) throw new Error("simulation.ts doesn't export `simulation`");
  return simulation as AnySimulation;
}

/** Evaluates trusted CommonJS code that only imports the kit. Each call returns a fresh module. */
export function loadTrusted(code: string, file: string): Record<string, unknown> {
  return runCode(code, file, (name) => {
    if (name === 'course/kit') return kit;
    throw new Error(
      `${file} may not import ${name}: only course/kit, #simulation, #small-cluster, #nftables and types are allowed`,
    );
  });
}
