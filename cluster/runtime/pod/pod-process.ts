import { type ChildProcess, spawn } from 'node:child_process';
import type { Socket as UdpSocket } from 'node:dgram';
import { closeSync, openSync } from 'node:fs';
import type { Socket } from 'node:net';
import { PassThrough, type Writable } from 'node:stream';
import type { ContainerFiles } from '#small-cluster';
import type {
  Command,
  PeerPort,
  PodNews,
  PodOrder,
  Rootfs,
  StreamName,
  Surroundings,
} from '../shim/messages.ts';
import { killTree } from '../shim/send-signal.ts';
import { SilentDoors, type SilentSocket } from './silent-doors.ts';

/** A command that runs in a Pod. */
export interface RunningCommand {
  readonly stdin: Writable;
  readonly stdout: Socket;
  /** Absent when there is a terminal: both come on `stdout` then. */
  readonly stderr?: Socket;
  /** 128 and the signal's number if a signal ended it; 137 if its Pod has gone. */
  readonly exitCode: Promise<number>;
  /** What the container has said of its end, once it has ended. */
  readonly lastWords: () => string | undefined;
  /** SIGKILL also ends everything that it started. */
  signal(signal: 'SIGTERM' | 'SIGKILL'): void;
  resize(columns: number, rows: number): void;
  /** Its number among the processes of its Pod. */
  readonly pid: number;
}

/** How a Pod's keeper is started. */
export interface PodStart {
  readonly command: readonly string[];
  /** The file with our program; it comes on descriptor 4. */
  readonly program: string;
  /** Somebody in the Pod has called an address of somebody else. */
  readonly onCall: (door: PeerPort, stream: Socket) => void;
  /** To this socket processes of the Pod send datagrams for somebody else. It is closed when the Pod has gone. */
  readonly onDatagrams: (door: PeerPort, socket: UdpSocket) => void;
}

/** What has come of a question: streams, and the number of a process. */
interface Found extends Partial<Record<StreamName, Socket>> {
  pid?: number;
}

interface Question {
  readonly streams: Found;
  resolve(answer: PodNews, stream?: Socket): void;
  reject(error: Error): void;
}

const gone = new Error('the Pod has stopped');

/** A Pod's sandbox: a process of ours that runs commands in it. What it holds ends with it, and it ends with us. */
export class PodProcess {
  readonly #child: ChildProcess;
  readonly #questions = new Map<number, Question>();
  readonly #ends = new Map<number, (exitCode: number, message?: string) => void>();
  readonly #onCall: PodStart['onCall'];
  readonly #onDatagrams: PodStart['onDatagrams'];
  /** Resolves when it can work; rejects with what it said if it does not start. */
  readonly ready: Promise<void>;
  /** Resolves when its process is gone, and all in it. */
  readonly gone: Promise<void>;
  readonly #silentDoors = new SilentDoors();
  #surroundings: Surroundings | undefined;
  #asked = 0;

  constructor({ command, program, onCall, onDatagrams }: PodStart) {
    this.#onCall = onCall;
    this.#onDatagrams = onDatagrams;
    this.#child = startShim(command, program);
    this.ready = new Promise((resolve, reject) => {
      let said = '';
      this.#child.stderr!.on('data', (chunk) => {
        said = `${said}${chunk}`.slice(-2000);
      });
      this.#child.on('message', (news: PodNews, stream) => {
        if (news.news === 'ready') resolve();
        else this.#hear(news, stream as Socket | undefined);
      });
      this.#child.once('close', () => reject(new Error(said.trim() || 'it exited immediately')));
    });
    this.ready.catch(() => {});
    this.gone = new Promise((resolve) => {
      const end = () => {
        this.#forgetAll();
        resolve();
      };
      this.#child.once('exit', end);
      this.#child.once('error', end);
    });
  }

  /** False once it has ended, also if something in the Pod has killed it. */
  get lives(): boolean {
    return this.#child.connected;
  }

  /** Its first process, as this computer numbers it; undefined if it could not start. */
  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** Makes the files of a container, before anything runs in it. */
  furnish(room: Rootfs): void {
    this.#send({ do: 'furnish', ...room });
  }

  /** Gives a container that runs other files. */
  refurnish(room: string, files: ContainerFiles): void {
    this.#send({ do: 'refurnish', room, ...files });
  }

  /** Starts a command in a container's files. Rejects when there is no such program. */
  async run(command: Command): Promise<RunningCommand> {
    const id = ++this.#asked;
    let lastWords: string | undefined;
    const exitCode = new Promise<number>((resolve) =>
      this.#ends.set(id, (code, message) => {
        lastWords = message;
        resolve(code);
      }),
    );
    const { stdin, stdout, stderr, pid = 0 } = await this.#ask(id, { do: 'run', id, ...command });
    return {
      pid,
      exitCode,
      lastWords: () => lastWords,
      // A command can have ended before this end of it arrives.
      stdin: stdin ?? new PassThrough().resume(),
      stdout: stdout!,
      ...(stderr && { stderr }),
      signal: (signal) => this.#send({ do: 'signal', id, signal }),
      resize: (columns, rows) => this.#send({ do: 'resize', id, columns, rows }),
    };
  }

  /** Connects with a port of the Pod, whose program sees the address `caller`. */
  async dial(port: number, caller?: string): Promise<Socket> {
    const id = ++this.#asked;
    const { stdout } = await this.#ask(id, { do: 'dial', id, port, ...(caller && { caller }) });
    if (stdout) return stdout;
    throw new Error('the connection was closed immediately');
  }

  /** A socket from which datagrams reach the Pod at 127.0.0.1. It is closed when the Pod has gone. */
  async dialDatagrams(caller?: string): Promise<UdpSocket> {
    const id = ++this.#asked;
    const { stdout } = await this.#ask(id, { do: 'dial-datagrams', id, ...(caller && { caller }) });
    return this.#keepDatagrams(stdout as unknown as UdpSocket);
  }

  /** Tells the Pod whom it can reach, and by which names. */
  know(surroundings: Surroundings): void {
    this.#surroundings = surroundings;
    this.#silentDoors.keep(this.lives ? surroundings.doors : []);
    this.#send({ do: 'know', ...surroundings });
  }

  /** Ends it with all that runs in it. */
  end(): Promise<void> {
    // Its keeper ends when the channel closes, and takes everything along, with and without walls.
    if (this.#child.connected) this.#child.disconnect();
    // On a busy machine it may not get to that. Without walls, what it has started would outlive it.
    const late = setTimeout(() => killTree(this.pid!), 2000);
    return this.gone.finally(() => clearTimeout(late));
  }

  #ask(id: number, order: PodOrder): Promise<Found> {
    return new Promise((resolve, reject) => {
      const streams: Found = {};
      const answer = (news: PodNews, stream?: Socket) => {
        if (stream) resolve({ stdout: stream });
        else resolve({ ...streams, ...(news.news === 'running' && { pid: news.pid }) });
      };
      this.#questions.set(id, { streams, resolve: answer, reject });
      this.#send(order);
    });
  }

  #send(order: PodOrder): void {
    if (this.#child.connected) this.#child.send(order, () => {});
    else if ('id' in order) this.#fail(order.id, gone);
  }

  #hear(news: PodNews, stream?: Socket): void {
    // Who has called can have hung up before the connection arrives.
    if (!stream && (news.news === 'calls' || news.news === 'datagrams')) return;
    if (news.news === 'datagrams') {
      const { news: _, ...door } = news;
      this.#onDatagrams(door, this.#keepDatagrams(stream as unknown as UdpSocket));
      return;
    }
    if (news.news === 'drops') {
      if (stream) this.#holdSilent(news, stream as unknown as SilentSocket);
      return;
    }
    if (stream) prepare(stream);
    if (news.news === 'calls') this.#onCall(news, stream!);
    else if (news.news === 'ended') this.#end(news.id, news.exitCode, news.message);
    else if (news.news === 'failed') this.#fail(news.id, new Error(news.message));
    else if (news.news === 'stream') this.#keepStream(news.id, news.name, stream);
    else if (news.news !== 'ready') {
      this.#questions.get(news.id)?.resolve(news, stream);
      this.#questions.delete(news.id);
    }
  }

  /** It can be read after the keeper's end, when its question has failed already. */
  #keepStream(id: number, name: StreamName, stream?: Socket): void {
    const question = this.#questions.get(id);
    if (question) question.streams[name] = stream;
    else stream?.destroy();
  }

  /** If the door was allowed meanwhile, this socket has kept the shim from opening it. */
  #holdSilent(door: PeerPort, socket: SilentSocket): void {
    if (!this.#silentDoors.hold(door, socket)) this.know(this.#surroundings!);
  }

  #keepDatagrams(socket: UdpSocket): UdpSocket {
    socket.on('error', () => {});
    let isOpen = true;
    socket.once('close', () => {
      isOpen = false;
    });
    // It would hold the Pod's network.
    this.gone.then(() => isOpen && socket.close());
    return socket;
  }

  #end(id: number, exitCode: number, message?: string): void {
    this.#ends.get(id)?.(exitCode, message);
    this.#ends.delete(id);
  }

  #fail(id: number, error: Error): void {
    this.#questions.get(id)?.reject(error);
    this.#questions.delete(id);
    this.#ends.delete(id);
  }

  #forgetAll(): void {
    this.#silentDoors.keep([]);
    for (const id of [...this.#questions.keys()]) this.#fail(id, gone);
    for (const id of [...this.#ends.keys()]) this.#end(id, 137);
  }
}

function startShim([program, ...args]: readonly string[], ours: string): ChildProcess {
  const file = openSync(ours, 'r');
  try {
    return spawn(program!, args, {
      stdio: ['ignore', 'ignore', 'pipe', 'ipc', file],
      env: { PATH: process.env.PATH },
      cwd: '/',
    });
  } finally {
    closeSync(file);
  }
}

/** A stream of the Pod's: one side can end while the other still speaks, and a broken one is only over. */
function prepare(stream: Socket): void {
  stream.allowHalfOpen = true;
  stream.on('error', () => {});
}
