import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync } from 'node:fs';
import type { Socket } from 'node:net';
import { constants } from 'node:os';
import { sendEvent } from './daemon-channel.ts';
import { planLaunch } from './launch.ts';
import type { Command } from './messages.ts';
import { Namespaces } from './namespaces.ts';
import { closeWriteEnds, createInputPipe, createOutputPipes } from './pipes.ts';
import { getProcessTree, listProcesses } from './process-table.ts';
import type { ContainerRoot } from './rootfs/create-rootfs.ts';
import type { PodLayout } from './rootfs/pod-layout.ts';
import { readTerminationMessage } from './rootfs/termination-message.ts';
import { killByToken, killInRoot, killTree, sendSignal, tokenVariable } from './send-signal.ts';
import { resizeTerminal } from './terminal.ts';
import { entrypointLoopMessage, watchEntrypoint } from './watch-entrypoint.ts';

// How long to keep trying to resize a terminal that's still starting, and how often.
const terminalStartTimeoutMs = 5000;
const retryMs = 100;

interface RunningProcess {
  readonly pid: number;
  readonly container: ContainerRoot;
  /** How many processes, such as bubblewrap, there are above the command's own. */
  readonly depth: number;
  readonly stopSignal: NodeJS.Signals | number;
}

/**
 * Manages the processes in a Pod: its containers, and commands run in them with exec. It runs in
 * the Pod's shim process, and reports to the cluster daemon with `sendEvent`. `layout.system` is
 * set only if the Pod is isolated with bubblewrap.
 */
export class Commands {
  readonly #running = new Map<number, RunningProcess>();
  readonly #resizeTimers = new Map<number, NodeJS.Timeout>();
  /** The tokens of the running containers, if the Pod isn't isolated. */
  readonly #tokens = new Map<ContainerRoot, string>();
  readonly #podToken: string;
  readonly #layout: PodLayout;
  readonly #namespaces: Namespaces | undefined;

  constructor(layout: PodLayout, podToken: string) {
    this.#podToken = podToken;
    this.#layout = layout;
    this.#namespaces = layout.system ? new Namespaces(layout.system) : undefined;
  }

  /** Starts a command and hands its streams to the daemon. */
  async run(id: number, container: ContainerRoot, command: Command): Promise<void> {
    const { terminal, stdin: hasInput, stopSignal = 'SIGTERM' } = command;
    const { argv, env, cwd, depth, ...launch } = await planLaunch(
      container,
      command,
      this.#namespaces,
    );
    const token = this.#namespaces ? undefined : this.#getToken(id, container, command);
    const inputPipe =
      this.#namespaces && hasInput && !terminal ? await createInputPipe() : undefined;
    const pipes = createOutputPipes(this.#layout.home, terminal ? 1 : 2);
    const [out, err = out] = pipes;
    const child = spawn(argv[0]!, argv.slice(1), {
      stdio: [
        inputPipe?.readEnd ?? (hasInput || terminal ? 'pipe' : 'ignore'),
        out?.writeEnd ?? 'pipe',
        err?.writeEnd ?? 'pipe',
        ...launch.stdio,
      ],
      env: token ? { ...env, [tokenVariable]: token } : env,
      // Use a separate process group, so that it can be killed with all its children.
      detached: true,
      cwd,
    });
    closeWriteEnds(pipes);
    if (inputPipe) closeSync(inputPipe.readEnd);
    child.once('error', ({ message }) => sendEvent({ type: 'failed', id, message }));
    const { pid } = child;
    if (pid === undefined) return;
    child.once('exit', () => inputPipe?.stop());
    const streams = child.stdio as unknown as Socket[];
    const [stdin, stdout, stderr] = streams;
    // Node closes or drains these streams when the command exits, possibly before the daemon has
    // them.
    Object.assign(child, { stdin: null, stdout: null, stderr: null, stdio: [] });
    sendEvent({ type: 'stream', id, name: 'stdin' }, inputPipe?.input ?? stdin ?? undefined);
    sendEvent({ type: 'stream', id, name: 'stdout' }, out?.reader ?? stdout);
    if (!terminal) sendEvent({ type: 'stream', id, name: 'stderr' }, err?.reader ?? stderr);
    this.#running.set(id, { pid, container, depth, stopSignal });
    const reported = launch.enter(streams).then(
      () => sendEvent({ type: 'running', id, pid }),
      () => sendEvent({ type: 'not-started', id }),
    );
    this.#watch(id, child, container, command, reported);
  }

  /** Sends a signal. As in a container runtime, SIGTERM goes only to the main process. */
  signal(id: number, signal: 'SIGTERM' | 'SIGKILL'): void {
    const running = this.#running.get(id);
    if (!running) return;
    if (signal === 'SIGKILL') killTree(running.pid);
    else sendSignal(findMainPid(running), running.stopSignal);
  }

  /** Resizes the terminal. Retries, because kubectl sends the size before the terminal exists. */
  resize(id: number, columns: number, rows: number): void {
    clearTimeout(this.#resizeTimers.get(id));
    const tryResize = (remainingMs: number) => {
      const pid = this.#running.get(id)?.pid;
      if (pid === undefined || resizeTerminal(getProcessTree(pid, listProcesses()), columns, rows))
        return;
      if (remainingMs > 0)
        this.#resizeTimers.set(id, setTimeout(tryResize, retryMs, remainingMs - retryMs));
    };
    tryResize(terminalStartTimeoutMs);
  }

  killAll(): void {
    for (const { pid } of this.#running.values()) killTree(pid);
    if (!this.#namespaces) killByToken(this.#podToken);
  }

  #getToken(id: number, container: ContainerRoot, { isMain }: Command): string {
    if (isMain) this.#tokens.set(container, `${this.#podToken}/${id}/`);
    const token = this.#tokens.get(container);
    if (!token) throw new Error("the container isn't running");
    return token;
  }

  /** Kills what's left of a container whose own command has exited. */
  #killRemaining(container: ContainerRoot): void {
    if (this.#namespaces) {
      this.#namespaces.remove(container.rootfs.container);
      killInRoot(container.root.path);
      return;
    }
    for (const running of this.#running.values()) {
      if (running.container === container) killTree(running.pid);
    }
    killByToken(this.#tokens.get(container)!);
    this.#tokens.delete(container);
  }

  /**
   * Reports the command's exit once its start has been `reported`, and ends it if it would never
   * get past its entrypoint.
   */
  #watch(
    id: number,
    child: ChildProcess,
    container: ContainerRoot,
    { isMain = false }: Command,
    reported: Promise<void>,
  ): void {
    let failure: string | undefined;
    const onLoop = () => {
      failure = entrypointLoopMessage;
      killTree(child.pid!);
    };
    const mayLoop = container.root.fakedCapabilities.includes('SETUID');
    const stopWatching = mayLoop ? watchEntrypoint(child.pid!, onLoop) : undefined;
    child.once('exit', async (code, signal) => {
      stopWatching?.();
      this.#running.delete(id);
      clearTimeout(this.#resizeTimers.get(id));
      this.#resizeTimers.delete(id);
      // With isolation, what an exec leaves in the background runs until its container exits.
      if (isMain || !this.#namespaces) sendSignal(-child.pid!, 'SIGKILL');
      await reported;
      if (isMain) this.#killRemaining(container);
      const message = failure ?? readTerminationMessage(this.#layout, container.rootfs);
      const exitCode = code ?? 128 + constants.signals[signal!];
      sendEvent({ type: 'ended', id, exitCode, ...(message && { message }) });
    });
  }
}

/** Each process above the command's own started it first. An init may have adopted others since. */
function findMainPid({ pid, depth }: RunningProcess): number {
  const processes = depth > 0 ? listProcesses() : [];
  let current: number | undefined = pid;
  for (let level = 0; level < depth; level++)
    current = processes.find(({ parent }) => parent === current)?.pid;
  return current ?? pid;
}
