import type { MachineEvent } from '#small-cluster';
import { FakeMachine } from '../kubernetes/node/runtime/fake-machine.ts';

/** It runs nothing, but a container whose script is `sleep 3; exit 1` ends as that says. */
export class SceneMachine extends FakeMachine {
  override readonly images = new Set(['web', 'web:2', 'busybox']);
  readonly #clock: { now(): number };
  readonly #startedAt = new Map<string, number>();

  constructor(clock: { now(): number }) {
    super(clock);
    this.#clock = clock;
  }

  override takeEvents(): MachineEvent[] {
    const now = this.#clock.now();
    const ends = this.commandsOfType('start-container').flatMap(({ id, container }) => {
      const [, seconds, code] =
        /^sleep (\d+); exit (\d+)$/.exec(container.command?.at(-1) ?? '') ?? [];
      if (!seconds || !this.running.includes(id)) return [];
      if (!this.#startedAt.has(id)) this.#startedAt.set(id, now);
      const isOver = now - this.#startedAt.get(id)! >= Number(seconds) * 1000;
      return isOver ? [this.end(id, Number(code))] : [];
    });
    return [...ends, ...super.takeEvents()];
  }
}
