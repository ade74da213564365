import type { Clock } from 'course/kit';
import type { MachineCommand, MachineEvent } from '#kubernetes-logic';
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

  override execute(commands: readonly MachineCommand[]): void {
    for (const command of commands) {
      if (!this.#scheduleExit(command)) super.execute([command]);
    }
  }

  override takeEvents(): MachineEvent[] {
    this.#measure();
    const events = super.takeEvents();
    if (this.isStalled) return events;
    for (const id of this.running) {
      const exit = this.#exits.get(id);
      if (exit && exit.at <= this.#clock.now())
        events.push(this.end(id, exit.code ?? this.exitCode));
    }
    return events;
  }

  /** Reports memory usage only every 15 seconds, as a real node does. */
  #measure(): void {
    const isDue = this.#clock.now() >= this.#measureAt;
    if (isDue) this.#measureAt = this.#clock.now() + 15_000;
    this.memoryBytes = isDue ? 50 * 2 ** 20 : 0;
  }

  /**
   * Schedules the container exits that a command causes. Returns true if the command needs no
   * further handling.
   */
  #scheduleExit(command: MachineCommand): boolean {
    const exitIn = (id: string, seconds: number, code?: number) =>
      this.#exits.set(id, {
        at: this.#clock.now() + seconds * 1000,
        ...(code !== undefined && { code }),
      });
    if (command.type === 'start-container' && command.container.command?.[0] === 'sleep')
      exitIn(command.id, Number(command.container.command[1]));
    if (command.type === 'remove-pod') {
      for (const { id, pod } of this.commandsOfType('start-container')) {
        if (pod.uid === command.uid) exitIn(id, 0, 137);
      }
    }
    if (command.type !== 'stop-container') return false;
    const [signalHandling] =
      this.commandsOfType('start-container').find(({ id }) => id === command.id)?.container.args ??
      [];
    if (signalHandling === 'ignore-sigterm') exitIn(command.id, command.gracePeriodSeconds, 137);
    if (signalHandling === 'trap-sigterm') exitIn(command.id, 2, 0);
    return signalHandling !== undefined;
  }
}
