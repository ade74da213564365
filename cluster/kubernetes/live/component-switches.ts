import type { ClusterParts } from '../parts.ts';

/** A bug that a goal injects into one component. */
export interface Mistake {
  readonly component: string;
  /**
   * Returns the buggy parts that replace the correct ones. It's serialized as source code, so it
   * can't reference anything outside its own body.
   */
  readonly plant: (correctParts: ClusterParts) => Partial<ClusterParts>;
}

/** Tracks which components are stopped and which parts they start from. */
export class ComponentSwitches {
  readonly stopped = new Set<string>();
  readonly parts: ClusterParts;
  readonly #correctParts: ClusterParts;
  readonly #buggyComponent: string | undefined;

  constructor(correctParts: ClusterParts, mistake?: Mistake) {
    this.#correctParts = correctParts;
    this.#buggyComponent = mistake?.component;
    this.parts = { ...correctParts, ...mistake?.plant(correctParts) };
  }

  /** Marks a component as running. If it had an injected bug, restores the correct parts. */
  turnOn(component: string): void {
    this.stopped.delete(component);
    if (component === this.#buggyComponent) Object.assign(this.parts, this.#correctParts);
  }
}
