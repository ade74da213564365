import type { PartPlacement } from '../../grader/browser.ts';

export type ReferencePart = PartPlacement['references'][number];

/** A compiled simulation together with its reference solutions: all that a lesson page fetches. */
export interface ReferenceSimulation {
  readonly title: string;
  readonly about: string;
  readonly code: string;
  readonly parts: readonly ReferencePart[];
}

/** Returns the name of the asset that holds a `ReferenceSimulation`. */
export function referenceSimulationAsset(id: string): string {
  return `simulations/${id}.reference.json`;
}
