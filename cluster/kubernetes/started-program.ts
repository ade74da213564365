import type { Component } from './component.ts';
import type { Caches } from './manager/caches.ts';

/** Components that run in one program: they have their turns one after the other, and share their caches. */
export type Program = readonly Component[];

/** Starts a program with caches that know nothing yet. */
export type StartProgram = (caches: Caches) => Program;

/** A program that runs, and can be started anew as after a crash of the real one: it knows nothing of what it knew. */
export class StartedProgram {
  readonly #newCaches: () => Caches;
  readonly #start: StartProgram;
  #caches: Caches;
  #components: Program;

  constructor(newCaches: () => Caches, start: StartProgram) {
    this.#newCaches = newCaches;
    this.#start = start;
    this.#caches = newCaches();
    this.#components = start(this.#caches);
  }

  get components(): Program {
    return this.#components;
  }

  restart(): void {
    this.#caches.close();
    this.#caches = this.#newCaches();
    this.#components = this.#start(this.#caches);
  }
}
