import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import type { Duplex } from 'node:stream';
import type { DebugPort, SandboxQuery, Wire } from '../../grader/hosting.ts';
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
import { type CoreBundle, entryFile } from './core-bundle.ts';
import { cutLines } from './cut-lines.ts';
import { FrameStream } from './frame-stream.ts';
import { loseInTime } from './patience.ts';

/** The core's process is gone, or was ended because it did not answer. */
export class CoreLost extends Error {
  override readonly name = 'CoreLost';
  constructor(readonly why: keyof typeof reasons) {
    super(reasons[why]);
  }
}

const reasons = {
  hangs: 'it never finished, probably because of an infinite loop',
  ended: 'its process exited',
  /** No code of the cluster does that, not even one that needs too much memory. */
  killed: 'its process was killed',
};

/** Something that the core threw as a whole: a part that cannot even be loaded or started. */
export class CoreBroke extends Error {
  override readonly name = 'CoreBroke';
}

/** Megabytes for a cluster with many objects, or for an answer that lists them all. */
const heap = 768;
/** Loading and starting takes longer than any answer. */
const startFactor = 3;
/** What bubblewrap ends with when SIGKILL has ended the program in it. */
const killedCode = 137;
/** Frames have a cap, so long texts cross in pieces. */
const pieceLength = 1_000_000;

type Reply = { readonly value: unknown } | { readonly threw: unknown };

/** Answers what a box asks of its host. If it rejects, the box is ended. */
type Serve = (call: unknown) => Promise<string>;

/** The process in which a cluster's core runs, locked in as every learner's code is. */
export class CoreProcess {
  readonly pid: number | undefined;
  /** Resolves when it is gone. */
  readonly gone: Promise<void>;
  readonly #child: ChildProcess;
  readonly #frames: FrameStream;
  readonly cast: CoreBundle;
  /** Who has turns in it. */
  components: readonly ComponentParts[] = [];
  /** For how long its last exchange has kept the processor busy, in milliseconds; 0 for a moment. */
  thoughtMs = 0;
  #settle: ((reply: Reply | CoreLost) => void) | undefined;
  #lost: CoreLost | undefined;
  #serve: Serve | undefined;
  #isServed = false;

  readonly #door: DebugPort | undefined;

  private constructor(cast: CoreBundle, door: DebugPort | undefined) {
    this.cast = cast;
    this.#door = door;
    this.#child = spawnCore(door !== undefined);
    this.pid = this.#child.pid;
    this.gone = new Promise((resolve) => this.#child.once('close', () => resolve()));
    const streams = this.#child.stdio as unknown as Duplex[];
    const [asked, answers] = [streams[channelFds.requests]!, streams[channelFds.responses]!];
    for (const socket of [asked, answers]) socket.on('error', () => {});
    this.#frames = new FrameStream(asked, answers, (frame) => void this.#receive(frame));
    this.#child.once('error', () => this.#lose('ended'));
    this.#child.once('exit', (code, signal) =>
      this.#lose(signal === 'SIGKILL' || code === killedCode ? 'killed' : 'ended'),
    );
  }

  /**
   * Starts a core with its parts. `patience` says how much longer than in a small cluster that can take. Throws CoreBroke for a
   * part that does not load, and CoreLost. With a `door`, debuggers can reach it once it has been told to `letIn`.
   */
  static async start(
    cast: CoreBundle,
    beginning: LiveClusterOptions,
    {
      patience = 1,
      door,
    }: { readonly patience?: number; readonly door?: DebugPort | undefined } = {},
  ): Promise<CoreProcess> {
    const core = new CoreProcess(cast, door);
    try {
      await core.#load();
      const { saved, ...others } = beginning;
      for (const some of cutLines(saved, pieceLength)) await core.#run('remember', some, 1);
      const begun = await core.#run('begin', others, startFactor * patience);
      core.components = (begun as Pick<CoreProcess, 'components'>).components;
      return core;
    } catch (error) {
      core.kill();
      throw error;
    }
  }

  /** Starts a scheduler for a real cluster. The box stands still while `serve` answers a call. Throws as `start` does. */
  static async join(
    cast: CoreBundle,
    beginning: JoinedSchedulerOptions,
    serve: Serve,
  ): Promise<CoreProcess> {
    const core = new CoreProcess(cast, undefined);
    core.#serve = serve;
    try {
      await core.#load();
      await core.#call('connect', tagged(Tag.senderRef, 1, 'function', 'ask', [], []), 1);
      await core.#run('begin', beginning, startFactor);
      return core;
    } catch (error) {
      core.kill();
      throw error;
    }
  }

  /** A turn of a scheduler that has joined. Gives its Decision, unchecked. Throws as `exchange` does. */
  turn(turn: Turn, patience: number): Promise<unknown> {
    return this.#run('exchange', turn, patience);
  }

  /** One exchange at a time. `patience` as in `start`. Throws CoreLost, and CoreBroke. */
  exchange(input: CoreInput, patience = 1): Promise<CoreOutput> {
    return this.#run('exchange', input, patience) as Promise<CoreOutput>;
  }

  /** From now on, debuggers talk to this one. */
  letIn(): void {
    this.#door?.serve((this.#child.stdio as unknown as Duplex[])[debugFd]!);
  }

  kill(): void {
    this.#lose('ended');
  }

  async #load(): Promise<void> {
    await this.#wait(startFactor);
    const loading = this.#wait(startFactor);
    this.#frames.send({ do: 'load', file: entryFile, code: this.cast.entryCode });
    readReply(await loading);
  }

  async #run(command: string, input: object, factor: number): Promise<unknown> {
    const text = JSON.stringify(input);
    this.thoughtMs = 0;
    let at = 0;
    for (; text.length - at > pieceLength; at += pieceLength)
      await this.#call('take', text.slice(at, at + pieceLength), factor);
    let answer = (await this.#call(command, text.slice(at), factor)) as [string, number];
    const pieces = [answer[0]];
    while (answer[1] > 0) {
      answer = (await this.#call('goOn', '', factor)) as typeof answer;
      pieces.push(answer[0]);
    }
    return JSON.parse(pieces.join(''));
  }

  async #call(name: string, text: Wire, factor: number): Promise<unknown> {
    const waiting = this.#wait(factor);
    this.#frames.send({ do: 'call', on: { export: name }, method: null, args: [text] });
    return readReply(await waiting);
  }

  #wait(factor: number): Promise<Reply> {
    return new Promise((resolve, reject) => {
      if (this.#lost) return reject(this.#lost);
      const stop = loseInTime(
        this.pid,
        factor,
        () => this.#lose('hangs'),
        () => this.#door?.hasDebugger === true || this.#isServed,
      );
      this.#settle = (reply) => {
        this.thoughtMs += stop();
        this.#settle = undefined;
        if (reply instanceof CoreLost) reject(reply);
        else resolve(reply);
      };
    });
  }

  async #receive(frame: Record<string, unknown>): Promise<void> {
    // What a part prints needs no answer, and nobody reads it here.
    if ('said' in frame) return;
    const question = frame as unknown as SandboxQuery;
    if (question.ask === 'module')
      this.#frames.send(await this.cast.module(question.from, question.specifier));
    else if (question.ask === 'call' && this.#serve) await this.#answer(this.#serve, question.args);
    else this.#settle?.('ready' in frame ? { value: frame.ready } : (frame as unknown as Reply));
  }

  async #answer(serve: Serve, args: Wire): Promise<void> {
    this.#isServed = true;
    try {
      this.#frames.send({ value: await serve((args as Wire[])[0]) });
    } catch {
      this.#lose('hangs');
    }
    this.#isServed = false;
  }

  #lose(why: CoreLost['why']): void {
    this.#lost ??= new CoreLost(why);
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
    heapMb: heap,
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
