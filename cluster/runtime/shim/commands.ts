import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:os';
import type { Command, Rootfs } from './messages.ts';
import { closeWriteEnds, makeOutputPipes } from './output-pipe.ts';
import { processTable, treeOf } from './process-table.ts';
import { enterRootfs } from './rootfs/enter.ts';
import { findProgram } from './rootfs/find-program.ts';
import { readLastWords } from './rootfs/last-words.ts';
import { type Place, roomFolder } from './rootfs/place.ts';
import { killTree, sendSignal } from './send-signal.ts';
import { tell } from './tell.ts';
import { resizeTerminal, withTerminal } from './terminal.ts';

/** So long a terminal can take to be there, and so often it is looked for. */
const [longestStartMs, retryMs] = [5000, 100];

/** The commands that run in a Pod: its containers, and what people run in them. */
export class Commands {
  readonly #running = new Map<number, ChildProcess>();
  readonly #resizing = new Map<number, NodeJS.Timeout>();
  readonly #place: Place;

  constructor(place: Place) {
    this.#place = place;
  }

  /** Starts a command and hands its streams to the daemon. */
  run(id: number, room: Rootfs, wish: Command): void {
    findProgram(this.#place, room, wish);
    const { command, env, folder, terminal } = wish;
    const wanted = terminal ? withTerminal(command) : command;
    const [program, ...args] = enterRootfs(this.#place, room, folder, wanted);
    const pipes = makeOutputPipes(this.#place.home, terminal ? 1 : 2);
    const [out, err = out] = pipes;
    const child = spawn(program!, args, {
      stdio: ['pipe', out?.writeEnd ?? 'pipe', err?.writeEnd ?? 'pipe'],
      env,
      // A group of its own, so that it can be ended with all that it started.
      detached: true,
      cwd: this.#place.system ? '/' : roomFolder(this.#place, room.room),
    });
    closeWriteEnds(pipes);
    child.once('error', ({ message }) => tell({ news: 'failed', id, message }));
    if (child.pid === undefined) return;
    this.#running.set(id, child);
    child.once('exit', (code, signal) =>
      this.#ended(id, code ?? 128 + constants.signals[signal!], readLastWords(this.#place, room)),
    );
    const { stdin, stdout, stderr } = child;
    // Node closes or empties them when the command ends, and the daemon may not have them by then.
    Object.assign(child, { stdin: null, stdout: null, stderr: null, stdio: [] });
    tell({ news: 'stream', id, name: 'stdin' }, stdin as never);
    tell({ news: 'stream', id, name: 'stdout' }, out?.reader ?? (stdout as never));
    if (!terminal) tell({ news: 'stream', id, name: 'stderr' }, err?.reader ?? (stderr as never));
    tell({ news: 'running', id, pid: child.pid });
  }

  /** SIGTERM goes to the command alone, as a container's runtime does it. */
  signal(id: number, signal: 'SIGTERM' | 'SIGKILL'): void {
    const pid = this.#running.get(id)?.pid;
    if (pid === undefined) return;
    if (signal === 'SIGKILL') killTree(pid);
    else sendSignal(this.#findMain(pid), signal);
  }

  /** kubectl tells the size at once, when the terminal is only being made. */
  resize(id: number, columns: number, rows: number): void {
    clearTimeout(this.#resizing.get(id));
    const tryFor = (ms: number) => {
      const pid = this.#running.get(id)?.pid;
      if (pid === undefined || resizeTerminal(treeOf(pid, processTable()), columns, rows)) return;
      if (ms > 0) this.#resizing.set(id, setTimeout(tryFor, retryMs, ms - retryMs));
    };
    tryFor(longestStartMs);
  }

  /** Ends everything. */
  endAll(): void {
    for (const { pid } of this.#running.values()) killTree(pid!);
  }

  /** Inside walls the first process is only the door. */
  #findMain(pid: number): number {
    return (this.#place.system && treeOf(pid, processTable())[1]?.pid) || pid;
  }

  /** What a command has left behind ends with it, as a container's processes do. */
  #ended(id: number, exitCode: number, message: string): void {
    const { pid } = this.#running.get(id)!;
    this.#running.delete(id);
    clearTimeout(this.#resizing.get(id));
    this.#resizing.delete(id);
    sendSignal(-pid!, 'SIGKILL');
    tell({ news: 'ended', id, exitCode, ...(message && { message }) });
  }
}
