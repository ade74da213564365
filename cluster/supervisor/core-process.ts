import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import type { Duplex } from 'node:stream';
import type { DebugPort, FileOutputMessage, SandboxQuery, Wire } from '../../grader/hosting.ts';
import {
  buildSandboxCommand,
  builtFile,
  channelFds,
  createSandboxEnv,
  createSandboxStdio,
  debugFd,
  getSandboxReport,
  killGroup,
  Tag,
  tagged,
} from '../../grader/hosting.ts';
import type { JoinedSchedulerOptions, Turn } from '../kubernetes/joined/turn.ts';
import type { CoreInput, CoreOutput } from '../kubernetes/live/exchange.ts';
import type { ComponentParts, LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import { chunkSavedLines } from './chunk-saved-lines.ts';
import { type CoreBundle, entryFile } from './core-bundle.ts';
import { FrameStream } from './frame-stream.ts';
import { startWatchdog } from './watchdog.ts';

/** The core's process exited, or was killed because it stopped responding. */
export class CoreLost extends Error {
  override readonly name = 'CoreLost';
  constructor(readonly reason: keyof typeof lossMessages) {
    super(lossMessages[reason]);
  }
}

const lossMessages = {
  hangs: 'it never finished, probably because of an infinite loop',
  ended: 'its process exited',
  /** Never caused by the cluster's own code, even if it runs out of memory. */
  killed: 'its process was killed',
};

/** An error that took down the whole core, such as a part that fails to load or start. */
export class CoreBroke extends Error {
  override readonly name = 'CoreBroke';
}

/** Enough for a cluster with many objects, and for a response that lists them all. */
const heapMb = 768;
/** Loading and starting take longer than any exchange. */
const startTimeoutFactor = 3;
/** Bubblewrap's exit code when its child is killed with SIGKILL. */
const killedExitCode = 137;
/** Frames have a size limit, so long strings are sent in chunks. */
const maxChunkChars = 1_000_000;

type Reply = { readonly value: unknown } | { readonly threw: unknown };

/** Handles a call from the sandbox to its host. If it rejects, the sandbox is killed. */
type HostCallHandler = (call: unknown) => Promise<string>;

export interface CoreStartOptions {
  /** Scales the timeouts for larger clusters. */
  readonly timeoutFactor?: number;
  /** Debuggers can connect to it after `acceptDebuggers` is called. */
  readonly debugPort?: DebugPort | undefined;
  /** Receives what the parts print, even while they load. If absent, that's discarded. */
  readonly onPrinted?: ((output: FileOutputMessage) => void) | undefined;
}

/**
 * The process that runs a cluster's core, meaning its Kubernetes components. It's sandboxed,
 * because any part (one exercise's module) may be the learner's file. The core only runs during an
 * exchange: one JSON input in, one JSON output back. A watchdog kills it if that takes too long.
 */
export class CoreProcess {
  readonly pid: number | undefined;
  /** Resolves when the process has exited. */
  readonly exited: Promise<void>;
  readonly #child: ChildProcess;
  readonly #frames: FrameStream;
  readonly bundle: CoreBundle;
  /** The components that take turns in this core. */
  components: readonly ComponentParts[] = [];
  /** The CPU time of the last exchange. 0 if it was too short to measure. */
  lastExchangeCpuMs = 0;
  #settle: ((reply: Reply | CoreLost) => void) | undefined;
  #lost: CoreLost | undefined;
  #serve: HostCallHandler | undefined;
  #isServingCall = false;
  #onPrinted: CoreStartOptions['onPrinted'];

  readonly #debugPort: DebugPort | undefined;

  private constructor(bundle: CoreBundle, debugPort: DebugPort | undefined) {
    this.bundle = bundle;
    this.#debugPort = debugPort;
    this.#child = spawnCore(debugPort !== undefined);
    this.pid = this.#child.pid;
    this.exited = new Promise((resolve) => this.#child.once('close', () => resolve()));
    const streams = this.#child.stdio as unknown as Duplex[];
    const requests = streams[channelFds.requests]!;
    const responses = streams[channelFds.responses]!;
    for (const socket of [requests, responses]) socket.on('error', () => {});
    this.#frames = new FrameStream(requests, responses, (frame) => void this.#receive(frame));
    this.#child.once('error', () => this.#terminate('ended'));
    this.#child.once('exit', (code, signal) =>
      this.#terminate(signal === 'SIGKILL' || code === killedExitCode ? 'killed' : 'ended'),
    );
  }

  /** Starts a core with its parts. Throws CoreBroke if a part fails to load, or CoreLost. */
  static async start(
    bundle: CoreBundle,
    options: LiveClusterOptions,
    { timeoutFactor = 1, debugPort, onPrinted }: CoreStartOptions = {},
  ): Promise<CoreProcess> {
    const core = new CoreProcess(bundle, debugPort);
    core.#onPrinted = onPrinted;
    try {
      await core.#load();
      const { saved, ...others } = options;
      for (const chunk of chunkSavedLines(saved, maxChunkChars))
        await core.#run('remember', chunk, 1);
      const started = await core.#run('begin', others, startTimeoutFactor * timeoutFactor);
      core.components = (started as Pick<CoreProcess, 'components'>).components;
      return core;
    } catch (error) {
      core.kill();
      throw error;
    }
  }

  /**
   * Starts a scheduler for a real cluster. The sandbox blocks while `serve` handles a call. Throws
   * the same errors as `start`.
   */
  static async join(
    bundle: CoreBundle,
    options: JoinedSchedulerOptions,
    serve: HostCallHandler,
  ): Promise<CoreProcess> {
    const core = new CoreProcess(bundle, undefined);
    core.#serve = serve;
    try {
      await core.#load();
      await core.#call('connect', tagged(Tag.senderRef, 1, 'function', 'ask', [], []), 1);
      await core.#run('begin', options, startTimeoutFactor);
      return core;
    } catch (error) {
      core.kill();
      throw error;
    }
  }

  /**
   * Runs one turn of a scheduler started with `join`, and returns its Decision unvalidated. Throws
   * the same errors as `exchange`.
   */
  turn(turn: Turn, timeoutFactor: number): Promise<unknown> {
    return this.#run('exchange', turn, timeoutFactor);
  }

  /**
   * Sends one input to the core and returns its output. Only one exchange can run at a time. Throws
   * CoreLost or CoreBroke.
   */
  exchange(input: CoreInput, timeoutFactor = 1): Promise<CoreOutput> {
    return this.#run('exchange', input, timeoutFactor) as Promise<CoreOutput>;
  }

  /** Routes debugger connections to this process from now on. */
  acceptDebuggers(): void {
    this.#debugPort?.serve((this.#child.stdio as unknown as Duplex[])[debugFd]!);
  }

  kill(): void {
    this.#terminate('ended');
  }

  async #load(): Promise<void> {
    await this.#wait(startTimeoutFactor);
    const loading = this.#wait(startTimeoutFactor);
    const printsByFile = this.#onPrinted !== undefined;
    this.#frames.send({ op: 'load', file: entryFile, code: this.bundle.entryCode, printsByFile });
    readReply(await loading);
  }

  /**
   * Calls an export of the sandbox's entry module with JSON input. All but the last chunk of a long
   * input go to `take` first. Each reply is a chunk and a number, which is positive while `goOn`
   * has more to fetch.
   */
  async #run(command: string, input: object, factor: number): Promise<unknown> {
    const text = JSON.stringify(input);
    this.lastExchangeCpuMs = 0;
    let offset = 0;
    for (; text.length - offset > maxChunkChars; offset += maxChunkChars)
      await this.#call('take', text.slice(offset, offset + maxChunkChars), factor);
    let reply = (await this.#call(command, text.slice(offset), factor)) as [string, number];
    const chunks = [reply[0]];
    while (reply[1] > 0) {
      reply = (await this.#call('goOn', '', factor)) as typeof reply;
      chunks.push(reply[0]);
    }
    return JSON.parse(chunks.join(''));
  }

  async #call(name: string, text: Wire, factor: number): Promise<unknown> {
    const waiting = this.#wait(factor);
    this.#frames.send({ op: 'call', on: { export: name }, method: null, args: [text] });
    return readReply(await waiting);
  }

  #wait(factor: number): Promise<Reply> {
    return new Promise((resolve, reject) => {
      if (this.#lost) return reject(this.#lost);
      const stop = startWatchdog(
        this.pid,
        factor,
        () => this.#terminate('hangs'),
        () => this.#debugPort?.hasDebugger === true || this.#isServingCall,
      );
      this.#settle = (reply) => {
        this.lastExchangeCpuMs += stop();
        this.#settle = undefined;
        if (reply instanceof CoreLost) reject(reply);
        else resolve(reply);
      };
    });
  }

  async #receive(frame: Record<string, unknown>): Promise<void> {
    if ('output' in frame) return;
    if ('lines' in frame) return this.#onPrinted?.(frame as unknown as FileOutputMessage);
    const query = frame as unknown as SandboxQuery;
    if (query.queryType === 'module')
      this.#frames.send(await this.bundle.importModule(query.from, query.specifier));
    else if (query.queryType === 'call' && this.#serve)
      await this.#serveCall(this.#serve, query.args);
    else this.#settle?.('ready' in frame ? { value: frame.ready } : (frame as unknown as Reply));
  }

  async #serveCall(serve: HostCallHandler, args: Wire): Promise<void> {
    this.#isServingCall = true;
    try {
      this.#frames.send({ value: await serve((args as Wire[])[0]) });
    } catch {
      this.#terminate('hangs');
    }
    this.#isServingCall = false;
  }

  #terminate(reason: CoreLost['reason']): void {
    this.#lost ??= new CoreLost(reason);
    killGroup(this.#child);
    this.#settle?.(this.#lost);
  }
}

function readReply(reply: Reply): unknown {
  if ('value' in reply) return reply.value;
  const [, , name, message, stack] = reply.threw as string[];
  const error = new CoreBroke(`${name}: ${message}`);
  if (stack) error.stack = String(stack);
  throw error;
}

function spawnCore(forDebuggers: boolean): ChildProcess {
  const file = builtFile(forDebuggers ? 'debug-box.cjs' : 'box.cjs');
  const { strength } = getSandboxReport();
  const debuggers = forDebuggers ? 'welcome' : undefined;
  const [command, ...args] = buildSandboxCommand({
    strength,
    cpuSeconds: 'unlimited',
    heapMb,
    debuggers,
  });
  const program = openSync(file, 'r');
  try {
    return spawn(command!, args, {
      stdio: createSandboxStdio('ignore', program, forDebuggers),
      detached: true,
      cwd: '/',
      env: createSandboxEnv(),
    });
  } finally {
    closeSync(program);
  }
}
