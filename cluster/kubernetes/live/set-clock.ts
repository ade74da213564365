import type { Clock } from 'course/kit';

/** A clock that is told the time by whoever has a real one. It never goes back, even if that one does. */
export class SetClock implements Clock {
  #now: number;

  constructor(now: number) {
    this.#now = now;
  }

  now(): number {
    return this.#now;
  }

  set(now: number): void {
    this.#now = Math.max(this.#now, Math.floor(now));
  }
}
