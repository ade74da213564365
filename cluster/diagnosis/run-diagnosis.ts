import { runCheck } from '../client/check.ts';
import type { Mismatch } from '../client/mismatch.ts';
import { type Core, SimulatedBackend } from '../client/simulated-backend.ts';
import type { ComponentFailure } from '../kubernetes/live/exchange.ts';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import { FakeMachine } from '../kubernetes/node/runtime/fake-machine.ts';
import { adminToken } from './cluster-options.ts';
import { diagnosisChecks } from './diagnosis.ts';
import { type DiagnosisCheck, DiagnosisCluster } from './diagnosis-cluster.ts';

/** A failed check: behavior that no correct cluster shows. */
export interface Finding extends Mismatch {
  /** The check's name, which states the expected behavior, such as `Ready nodes have no taints.` */
  readonly check: string;
}

/** The first failed check, with the exercise most likely at fault. */
export interface DiagnosisFinding extends Finding {
  readonly suspect: string;
  /** The errors that components threw up to that point. */
  readonly faults: readonly ComponentFailure[];
}

/**
 * Runs the checks in order against a fresh cluster. Returns the first failure, or undefined if all
 * pass.
 */
export async function runDiagnosis(
  core: Core,
  { now, nodes }: Pick<LiveClusterOptions, 'now' | 'nodes'>,
  checks: readonly DiagnosisCheck[] = diagnosisChecks,
): Promise<DiagnosisFinding | undefined> {
  const backend = new SimulatedBackend(core, { now, nodes, adminToken, Machine: FakeMachine });
  for (const { images } of Object.values(backend.machines)) images.add('web:2');
  const cluster = new DiagnosisCluster(backend);
  for (const check of checks) {
    const mismatch = await runCheck(check, cluster);
    if (mismatch)
      return { check: check.name, suspect: check.suspect, ...mismatch, faults: backend.failures };
  }
  return undefined;
}
