import * as kit from 'course/kit';
import type { Simulation } from '../../exercises/simulation/index.ts';
import { runCode } from '../bundle/run-code.ts';

/** A simulation whose parts may be any exercise's. */
export type AnySimulation = Simulation<object, Readonly<Record<string, object>>>;

/** Runs a compiled simulation's text. It is the course's own code. */
export function loadSimulation(code: string): AnySimulation {
  const { simulation } = loadTrusted(code, 'simulation.js');
  if (!simulation) throw new Error("simulation.ts doesn't export `simulation`");
  return simulation as AnySimulation;
}

/** Runs a CommonJS text of the course's own that asks for nothing but the kit; each call gives a fresh module. */
export function loadTrusted(code: string, file: string): Record<string, unknown> {
  return runCode(code, file, (name) => {
    if (name === 'course/kit') return kit;
    throw new Error(
      `${file} may not import ${name}: only course/kit, #simulation, #small-cluster and types are allowed`,
    );
  });
}
