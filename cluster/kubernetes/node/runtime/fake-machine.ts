import type { Clock } from 'course/kit';
import {
  type MachineCommand,
  type MachineEvent,
  rootImageMessage,
  wouldRunAsRoot,
} from '#kubernetes-logic';

type CommandOf<Type extends MachineCommand['type']> = Extract<MachineCommand, { type: Type }>;

/**
 * A machine that runs no processes. It completes pending commands the next time it's polled for
 * events.
 */
export class FakeMachine {
  readonly images = new Set(['web']);
  readonly commands: MachineCommand[] = [];
  /** The failure message for all probes. If empty, probes succeed. */
  probeFailure = '';
  /** The warning that comes with each successful probe. */
  probeWarning = '';
  /** While true, no commands are executed. */
  isStalled = false;
  /** The memory usage of every container. If 0, no usage is reported. */
  memoryBytes = 0;
  readonly #clock: Clock;
  readonly #running = new Set<string>();
  #pending: MachineCommand[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  execute(commands: readonly MachineCommand[]): void {
    this.commands.push(...commands);
    this.#pending.push(...commands);
  }

  takeEvents(): MachineEvent[] {
    if (this.isStalled) return [];
    const commands = this.#pending;
    this.#pending = [];
    return commands.flatMap((command) => this.#execute(command));
  }

  /** The ids of the running containers. */
  get running(): string[] {
    return [...this.#running];
  }

  /** Returns all commands of one type received so far. */
  commandsOfType<Type extends MachineCommand['type']>(type: Type): CommandOf<Type>[] {
    return this.commands.filter((command): command is CommandOf<Type> => command.type === type);
  }

  /** Simulates a container exiting on its own. */
  end(id: string, exitCode: number): MachineEvent {
    this.#running.delete(id);
    const reason = exitCode === 0 ? 'Completed' : 'Error';
    return { type: 'ended', id, at: this.#clock.now(), exitCode, reason };
  }

  crash(id: string): MachineEvent {
    return this.end(id, 1);
  }

  #execute(command: MachineCommand): MachineEvent[] {
    const at = this.#clock.now();
    if (command.type === 'start-container') {
      const { id, container, loadedImage } = command;
      const message = `available images: ${[...this.images].join(', ')}`;
      const isSupplied = loadedImage === undefined;
      if (isSupplied && !this.images.has(container.image ?? ''))
        return [{ type: 'no-image', id, at, message }];
      if (isSupplied && wouldRunAsRoot(container))
        return [{ type: 'no-image', id, at, message: rootImageMessage }];
      this.#running.add(id);
      return [{ type: 'started', id, at }];
    }
    if (command.type === 'stop-container' && this.#running.delete(command.id))
      return [{ type: 'ended', id: command.id, at, exitCode: 143, reason: 'Error' }];
    if (command.type === 'resize-container') return [{ ...command, type: 'resized' }];
    if (command.type !== 'probe') return [];
    const { probeId } = command;
    const result = this.probeFailure ? 'failure' : 'success';
    return [
      { type: 'probe-result', probeId, result, message: this.probeFailure || this.probeWarning },
    ];
  }
}
