import type { Clock } from 'course/kit';
import type { MachineCommand, MachineEvent } from '#small-cluster';
import { FakeMachine } from '../../node/runtime/fake-machine.ts';

/**
 * A fake machine whose containers take time. The command `sleep N` exits after N seconds, and any other runs until it's stopped.
 * A container with the argument `ignore-sigterm` uses up its grace period, and one with `trap-sigterm` exits with 0.
 */
export class TimedMachine extends FakeMachine {
  /** The exit code of `sleep`. */
  exitCode = 0;
  #measureAt = 0;
  readonly #clock: Clock;
  readonly #exits = new Map<string, { readonly at: number; readonly code?: number }>();

  constructor(clock: Clock) {
    super(clock);
    this.#clock = clock;
  }

  override carryOut(orders: readonly MachineCommand[]): void {
    for (const order of orders) if (!this.#scheduleExit(order)) super.carryOut([order]);
  }

  override takeEvents(): MachineEvent[] {
    this.#measure();
    const news = super.takeEvents();
    if (this.isStalled) return news;
    for (const id of this.running) {
      const exit = this.#exits.get(id);
      if (exit && exit.at <= this.#clock.now()) news.push(this.end(id, exit.code ?? this.exitCode));
    }
    return news;
  }

  /** Reports memory usage only every 15 seconds, as a real node does. */
  #measure(): void {
    const isDue = this.#clock.now() >= this.#measureAt;
    if (isDue) this.#measureAt = this.#clock.now() + 15_000;
    this.memoryBytes = isDue ? 50 * 2 ** 20 : 0;
  }

  /** Returns true if the scheduled exit replaces the order. */
  #scheduleExit(order: MachineCommand): boolean {
    const exitIn = (id: string, seconds: number, code?: number) =>
      this.#exits.set(id, {
        at: this.#clock.now() + seconds * 1000,
        ...(code !== undefined && { code }),
      });
    if (order.do === 'start-container' && order.container.command?.[0] === 'sleep')
      exitIn(order.id, Number(order.container.command[1]));
    if (order.do === 'remove-pod')
      for (const { id, pod } of this.commandsOfType('start-container'))
        if (pod.uid === order.uid) exitIn(id, 0, 137);
    if (order.do !== 'stop-container') return false;
    const [signalHandling] =
      this.commandsOfType('start-container').find(({ id }) => id === order.id)?.container.args ??
      [];
    if (signalHandling === 'ignore-sigterm') exitIn(order.id, order.gracePeriodSeconds, 137);
    if (signalHandling === 'trap-sigterm') exitIn(order.id, 2, 0);
    return signalHandling !== undefined;
  }
}
