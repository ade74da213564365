import type { Fault } from '../kubernetes/live/exchange.ts';
import type { Beginning } from '../kubernetes/live/live-cluster.ts';
import type { Check } from './check.ts';
import type { Finding, Surprise } from './surprise.ts';
import { tour } from './tour.ts';
import { TourCluster } from './tour-cluster.ts';
import { type TourCore, TourWorld } from './tour-world.ts';

/** The first thing that no correct cluster does. */
export interface TourFinding extends Finding {
  readonly suspect: string;
  /** What parts threw until then. */
  readonly faults: readonly Fault[];
}

/** Looks at a new cluster as clients do; undefined when everything is as it must be. */
export async function takeTour(
  core: TourCore,
  { now, nodes }: Pick<Beginning, 'now' | 'nodes'>,
  checks: readonly Check[] = tour,
): Promise<TourFinding | undefined> {
  const world = new TourWorld(core, now, nodes);
  const cluster = new TourCluster(world);
  for (const { name: check, suspect, look } of checks) {
    const seen = await findSurprise(look, cluster);
    if (seen) return { check, suspect, ...seen, faults: world.faults };
  }
  return undefined;
}

async function findSurprise(
  look: Check['look'],
  cluster: TourCluster,
): Promise<Surprise['seen'] | undefined> {
  try {
    await look(cluster);
    cluster.expectNoFault();
    return undefined;
  } catch (error) {
    return cluster.explain(error);
  }
}
