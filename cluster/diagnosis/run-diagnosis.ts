import { runCheck } from '../client/check.ts';
import { type Core, SimulatedBackend } from '../client/simulated-backend.ts';
import type { Seen } from '../client/surprise.ts';
import type { ComponentFailure } from '../kubernetes/live/exchange.ts';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import { FakeMachine } from '../kubernetes/node/runtime/fake-machine.ts';
import { adminToken } from './begin-diagnosis.ts';
import { tour } from './diagnosis.ts';
import { type DiagnosisCheck, DiagnosisCluster } from './diagnosis-cluster.ts';

/** Something that no correct cluster does. */
export interface Finding extends Seen {
  /** What was to be seen: `a Deployment has as many Pods as it wants`. */
  readonly check: string;
}

/** The first thing that no correct cluster does. */
export interface DiagnosisFinding extends Finding {
  readonly suspect: string;
  /** What parts threw until then. */
  readonly faults: readonly ComponentFailure[];
}

/** Looks at a new cluster as clients do; undefined when everything is as it must be. */
export async function runDiagnosis(
  core: Core,
  { now, nodes }: Pick<LiveClusterOptions, 'now' | 'nodes'>,
  checks: readonly DiagnosisCheck[] = tour,
): Promise<DiagnosisFinding | undefined> {
  const backend = new SimulatedBackend(core, { now, nodes, adminToken, Machine: FakeMachine });
  for (const { images } of Object.values(backend.machines)) images.add('web:2');
  const cluster = new DiagnosisCluster(backend);
  for (const check of checks) {
    const seen = await runCheck(check, cluster);
    if (seen) return { check: check.name, suspect: check.suspect, ...seen, faults: backend.faults };
  }
  return undefined;
}
