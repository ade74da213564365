import { msg, type Simulation } from '#simulation';
import { InformerWorld } from './simulation/informer-world.ts';
import type { InformerPart } from './simulation/pipeline.ts';

/** Follows changes to three Pods through an informer and a work queue to a worker. */
export const simulation: Simulation<InformerPart> = {
  title: msg('From an event to a sync'),
  about: msg(
    'In each step, either the informer catches up with the apiserver or the worker syncs one key. Update a Pod several times, disconnect the watch, or make syncs fail. Does the worker always end up with the latest version?',
  ),
  begin: (part, seed) => new InformerWorld(part, seed),
};
