import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Server } from 'node:net';
import type { Writable } from 'node:stream';
import { builtFile, type HoldCause, type ProjectFiles } from '../../../../grader/hosting.ts';
import type { Controller, ControllerHost } from '../controller-process.ts';
import { readOriginal } from '../project.ts';
import type { Launch } from './launcher.ts';
import { inputFds } from './sandbox-command.ts';
import { createSeccompFilter } from './seccomp-filter.ts';

/** Each sandbox has its own network, so they can all use the same port. */
const port = 6443;
/** What Node, Python and shells print about a missing package or program. */
const missingPattern =
  /^.{0,200}(?:Cannot find (?:package|module) '[^./]|No module named |\d: \S{1,200}: (?:command )?not found).{0,200}/m;
const maxLineLength = 600;

interface HostOptions {
  readonly command: readonly string[];
  readonly files: ProjectFiles;
  readonly outputMiB: number;
  onHold(cause: HoldCause): void;
}

/** Starts a student's `run` in a new sandbox each time, whose network only leads to the proxy. */
export class SandboxHost implements ControllerHost {
  /** The first line of output that says that a package or a program is missing. */
  missingDependency: string | undefined;
  readonly #launcher = readFileSync(builtFile('project-launcher.cjs'));
  readonly #filter = createSeccompFilter();
  readonly #files: ProjectFiles;
  #proxy: Server | undefined;
  #outputLength = 0;
  #unfinishedLine = '';

  constructor(private readonly options: HostOptions) {
    this.#files = new Map([['crd.yaml', Buffer.from(readOriginal('crd.yaml'))], ...options.files]);
    if (!this.#filter)
      options.onHold({ reason: 'no-sandbox', detail: 'It needs an x64 or arm64 processor.' });
  }

  async expose(proxy: Server): Promise<number> {
    this.#proxy = proxy;
    return port;
  }

  start(kubeconfig: string, onOutput: (text: string) => void): Controller {
    const child = this.#spawn();
    let isStopped = false;
    let listener: Server | undefined;
    let startupOutput = '';
    child.once('message', (_, server: Server) => {
      listener = server.on('connection', (socket) =>
        this.#proxy!.emit('connection', socket.setNoDelay()),
      );
      if (isStopped) child.kill('SIGKILL');
      else child.send({ files: this.#files, kubeconfig } satisfies Launch, () => {});
    });
    for (const pipe of [child.stdout!, child.stderr!])
      pipe.setEncoding('utf8').on('data', (text: string) => {
        if (!listener) startupOutput += text;
        this.#inspect(text);
        onOutput(text);
      });
    const ended = new Promise<number | null>((resolve) => {
      child.once('close', resolve).on('error', ({ message }) => (startupOutput += message));
    }).finally(() => {
      if (listener) listener.close();
      else this.options.onHold({ reason: 'no-sandbox', detail: startupOutput.trim() });
    });
    const stop = async () => {
      isStopped = true;
      // Any earlier, the sandbox may not be tied to bubblewrap's process yet.
      if (listener) child.kill('SIGKILL');
      await ended;
    };
    return { pid: child.pid, ended, stop };
  }

  #spawn(): ChildProcess {
    const [program, ...args] = this.options.command;
    const child = spawn(program!, [...args, String(port)], {
      // A project can read the environment of the sandbox's PID 1.
      env: { PATH: process.env.PATH },
      cwd: '/',
      stdio: ['ignore', 'pipe', 'pipe', 'ipc', 'pipe', 'pipe'],
      serialization: 'advanced',
    });
    const pipes = child.stdio as unknown as Writable[];
    // If bubblewrap exits without reading these, its own message says why.
    pipes[inputFds.filter]!.on('error', () => {}).end(this.#filter);
    pipes[inputFds.launcher]!.on('error', () => {}).end(this.#launcher);
    return child;
  }

  #inspect(output: string): void {
    // A shell writes its message in pieces, so only whole lines are searched.
    const text = this.#unfinishedLine + output;
    const end = text.lastIndexOf('\n') + 1;
    this.#unfinishedLine = text.slice(end).slice(-maxLineLength);
    this.missingDependency ??= missingPattern.exec(text.slice(0, end))?.[0];
    this.#outputLength += output.length;
    if (this.#outputLength > this.options.outputMiB * 2 ** 20)
      this.options.onHold({ reason: 'over-limit', limit: 'outputMiB' });
  }
}
