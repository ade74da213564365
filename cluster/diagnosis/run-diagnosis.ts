import type { Fault } from '../kubernetes/live/exchange.ts';
import type { Beginning } from '../kubernetes/live/live-cluster.ts';
import type { Check } from './check.ts';
import { tour } from './diagnosis.ts';
import { DiagnosisCluster } from './diagnosis-cluster.ts';
import { type DiagnosisCore, DiagnosisWorld } from './diagnosis-world.ts';
import type { Finding, Surprise } from './surprise.ts';

/** The first thing that no correct cluster does. */
export interface DiagnosisFinding extends Finding {
  readonly suspect: string;
  /** What parts threw until then. */
  readonly faults: readonly Fault[];
}

/** Looks at a new cluster as clients do; undefined when everything is as it must be. */
export async function runDiagnosis(
  core: DiagnosisCore,
  { now, nodes }: Pick<Beginning, 'now' | 'nodes'>,
  checks: readonly Check[] = tour,
): Promise<DiagnosisFinding | undefined> {
  const world = new DiagnosisWorld(core, now, nodes);
  const cluster = new DiagnosisCluster(world);
  for (const { name: check, suspect, look } of checks) {
    const seen = await findSurprise(look, cluster);
    if (seen) return { check, suspect, ...seen, faults: world.faults };
  }
  return undefined;
}

async function findSurprise(
  look: Check['look'],
  cluster: DiagnosisCluster,
): Promise<Surprise['seen'] | undefined> {
  try {
    await look(cluster);
    cluster.expectNoFault();
    return undefined;
  } catch (error) {
    return cluster.explain(error);
  }
}
