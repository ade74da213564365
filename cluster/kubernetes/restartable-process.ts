import type { Component } from './component.ts';
import type { Caches } from './manager/caches.ts';

/**
 * The components of one simulated process. They take their turns in order and share informer
 * caches.
 */
export type ComponentGroup = readonly Component[];

/** Starts a simulated process with empty caches. */
export type StartComponents = (caches: Caches) => ComponentGroup;

/**
 * A simulated process that can be restarted. As after a real crash, it loses all its in-memory
 * state.
 */
export class RestartableProcess {
  readonly #createCaches: () => Caches;
  readonly #start: StartComponents;
  #caches: Caches;
  #components: ComponentGroup;

  constructor(createCaches: () => Caches, start: StartComponents) {
    this.#createCaches = createCaches;
    this.#start = start;
    this.#caches = createCaches();
    this.#components = start(this.#caches);
  }

  get components(): ComponentGroup {
    return this.#components;
  }

  restart(): void {
    this.#caches.close();
    this.#caches = this.#createCaches();
    this.#components = this.#start(this.#caches);
  }
}
