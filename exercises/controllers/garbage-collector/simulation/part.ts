import type { ClusterObjectsParts, Controller } from 'course/kit';

/** The exports of the exercise's module that this simulation uses. */
export interface GarbagePart {
  readonly GarbageCollector: new (parts: ClusterObjectsParts) => Controller;
}
