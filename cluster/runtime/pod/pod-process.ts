import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import type { Socket as UdpSocket } from 'node:dgram';
import { closeSync, openSync } from 'node:fs';
import type { Socket } from 'node:net';
import { PassThrough, type Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { ContainerFiles } from '#kubernetes-logic';
import type {
  Command,
  PeerPort,
  PodNetworkConfig,
  Rootfs,
  ShimEvent,
  ShimRequest,
  StreamName,
} from '../shim/messages.ts';
import { killByToken, killTree } from '../shim/send-signal.ts';
import { DroppedPorts, type SilentSocket } from './dropped-ports.ts';

/** A command running in a Pod. */
export interface RunningCommand {
  readonly stdin: Writable;
  readonly stdout: Socket;
  /** Absent with a terminal, where both streams arrive on `stdout`. */
  readonly stderr?: Socket;
  /** 128 plus the signal number if killed by a signal. 137 if the Pod is gone. */
  readonly exitCode: Promise<number>;
  /** Returns the container's termination message, once it has exited. */
  readonly getTerminationMessage: () => string | undefined;
  /** SIGKILL also kills all child processes. */
  signal(signal: 'SIGTERM' | 'SIGKILL'): void;
  resize(columns: number, rows: number): void;
  /** The PID inside the Pod. */
  readonly pid: number;
}

export interface PodProcessOptions {
  readonly command: readonly string[];
  /** The path of the bundled program, which is passed on file descriptor 4. */
  readonly program: string;
  /** The files to pass on the descriptors after that. */
  readonly files?: readonly string[];
  /**
   * Called when a process in the Pod connects to a peer, an address outside the Pod on which the
   * shim listens as a proxy.
   */
  readonly onConnection: (peer: PeerPort, stream: Socket) => void;
  /**
   * Called with a socket that receives the Pod's datagrams for a peer. It's closed when the Pod is
   * gone.
   */
  readonly onDatagrams: (peer: PeerPort, socket: UdpSocket) => void;
}

/** The streams and PID that the shim sends in response to a request. */
interface ShimResponse extends Partial<Record<StreamName, Socket>> {
  pid?: number;
}

interface PendingRequest {
  readonly streams: ShimResponse;
  resolve(event: ShimEvent, stream?: Socket): void;
  reject(error: Error): void;
}

const podStoppedError = new Error('the Pod has stopped');

/**
 * The cluster daemon's handle to a Pod's shim, the process that holds the sandbox and runs commands
 * in it. Everything in the Pod exits with the shim, and the shim exits with the daemon.
 *
 * They talk over Node's IPC channel, which can also carry sockets. Each request has an id, and the
 * shim responds with events that repeat it. For `run`, those are a `stream` for each of the
 * command's streams, then `running`, and finally `ended`.
 */
export class PodProcess {
  readonly #child: ChildProcess;
  readonly #pending = new Map<number, PendingRequest>();
  readonly #exitHandlers = new Map<number, (exitCode: number, message?: string) => void>();
  /** The container of each running command, by its PID inside the Pod. */
  readonly #containers = new Map<number, string>();
  readonly #onConnection: PodProcessOptions['onConnection'];
  readonly #onDatagrams: PodProcessOptions['onDatagrams'];
  /** Resolves when the shim is ready. Rejects with its stderr if it fails to start. */
  readonly ready: Promise<void>;
  /** Resolves when the shim and everything in the Pod have exited. */
  readonly exited: Promise<void>;
  readonly #droppedPorts = new DroppedPorts();
  #networkConfig: PodNetworkConfig | undefined;
  /** The UDP sockets on which the Pod's datagrams for its peers arrive. */
  readonly #peerSockets = new Set<UdpSocket>();
  #redirected: Promise<unknown> | undefined;
  /** Where connections from outside the Pod arrive. */
  #address = '127.0.0.1';
  #lastRequestId = 0;

  constructor({ command, program, files = [], onConnection, onDatagrams }: PodProcessOptions) {
    this.#onConnection = onConnection;
    this.#onDatagrams = onDatagrams;
    const token = randomUUID();
    this.#child = startShim(command, [program, ...files], token);
    this.ready = new Promise((resolve, reject) => {
      let stderr = '';
      this.#child.stderr!.on('data', (chunk) => {
        stderr = `${stderr}${chunk}`.slice(-2000);
      });
      this.#child.on('message', (event: ShimEvent, stream) => {
        if (event.type === 'ready') resolve();
        else this.#handleEvent(event, stream as Socket | undefined);
      });
      this.#child.once('close', () => reject(new Error(stderr.trim() || 'it exited immediately')));
    });
    this.ready.catch(() => {});
    this.exited = new Promise((resolve) => {
      const onExit = () => {
        // If bubblewrap was killed, the shim keeps the channel open a little longer, and a request
        // sent in that time would never be answered.
        if (this.#child.connected) this.#child.disconnect();
        // Without isolation, a shim that was killed leaves its containers running.
        if (this.#child.exitCode !== 0) killByToken(token);
        this.#abortAll();
        resolve();
      };
      this.#child.once('exit', onExit);
      this.#child.once('error', onExit);
    });
  }

  /** False once the shim has exited. */
  get isAlive(): boolean {
    return this.#child.connected;
  }

  /** The host PID of the Pod's first process, or undefined if it failed to spawn. */
  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** Lists the PIDs inside the Pod of a container's commands: its own, exec, probes and hooks. */
  listPids(container: string): number[] {
    return [...this.#containers.keys()].filter((pid) => this.#containers.get(pid) === container);
  }

  /** Creates a container's rootfs. Call this before running anything in the container. */
  createRootfs(rootfs: Rootfs): void {
    this.#send({ type: 'create-rootfs', ...rootfs });
  }

  /** Updates the mounted files of a running container. */
  refreshFiles(container: string, files: ContainerFiles): void {
    this.#send({ type: 'refresh-files', container, ...files });
  }

  /** Starts a command in a container. Rejects with the reason if it can't start. */
  async run(command: Command): Promise<RunningCommand> {
    const id = ++this.#lastRequestId;
    let terminationMessage: string | undefined;
    const exitCode = new Promise<number>((resolve) =>
      this.#exitHandlers.set(id, (code, message) => {
        terminationMessage = message;
        resolve(code);
      }),
    );
    const { stdin, stdout, stderr, pid } = await this.#request(id, { type: 'run', id, ...command });
    if (pid === undefined) {
      stdin?.destroy();
      const [output, errors] = await Promise.all(
        [stdout, stderr].map((each) => each && text(each)),
      );
      throw new Error((errors ?? output!).replace(/^bwrap: /, '').trim());
    }
    this.#containers.set(pid, command.container);
    void exitCode.then(() => this.#containers.delete(pid));
    return {
      pid,
      exitCode,
      getTerminationMessage: () => terminationMessage,
      // The command may have no stdin, or exit before that arrives here.
      stdin: stdin ?? new PassThrough().resume(),
      stdout: stdout!,
      ...(stderr && { stderr }),
      signal: (signal) => this.#send({ type: 'signal', id, signal }),
      resize: (columns, rows) => this.#send({ type: 'resize', id, columns, rows }),
    };
  }

  /**
   * Prepares the Pod's network for real servers. They may bind any port on all addresses, and as in
   * a real cluster, other Pods can't reach one that binds only 127.0.0.1.
   */
  async redirectPeers(address: string): Promise<void> {
    const id = ++this.#lastRequestId;
    this.#redirected ??= this.#request(id, { type: 'redirect-peers', id, address });
    try {
      await this.#redirected;
    } catch (error) {
      this.#redirected = undefined;
      throw error;
    }
    if (address) this.#address = address;
  }

  /** Connects to a port in the Pod. The server sees `caller` as the source address. */
  async dial(port: number, caller?: string, host = this.#address): Promise<Socket> {
    const id = ++this.#lastRequestId;
    const { stdout } = await this.#request(id, {
      type: 'dial',
      id,
      host,
      port,
      ...(caller && { caller }),
    });
    if (stdout) return stdout;
    throw new Error('the connection was closed immediately');
  }

  /** Returns a UDP socket that reaches the Pod at 127.0.0.1. It's closed when the Pod is gone. */
  async dialDatagrams(caller?: string): Promise<UdpSocket> {
    const id = ++this.#lastRequestId;
    const { stdout } = await this.#request(id, {
      type: 'dial-datagrams',
      id,
      ...(caller && { caller }),
    });
    return this.#trackUdpSocket(stdout as unknown as UdpSocket);
  }

  /** Sends the shim the Pod's current peers and DNS configuration. */
  updateNetwork(config: PodNetworkConfig): void {
    this.#networkConfig = config;
    this.#droppedPorts.retain(this.isAlive ? config.peers : []);
    this.#send({ type: 'update-network', ...config });
  }

  /** Stops the shim and everything running in the Pod. */
  stop(): Promise<void> {
    // When the channel closes, the shim kills all commands and exits, with or without isolation.
    if (this.#child.connected) this.#child.disconnect();
    // On a busy host the shim may not react in time. Without isolation, its children would outlive
    // it.
    const killTimer = setTimeout(() => killTree(this.pid!), 2000);
    return this.exited.finally(() => clearTimeout(killTimer));
  }

  #request(id: number, request: ShimRequest): Promise<ShimResponse> {
    return new Promise((resolve, reject) => {
      const streams: ShimResponse = {};
      const handleResponse = (event: ShimEvent, stream?: Socket) => {
        if (stream) resolve({ stdout: stream });
        else resolve({ ...streams, ...(event.type === 'running' && { pid: event.pid }) });
      };
      this.#pending.set(id, { streams, resolve: handleResponse, reject });
      this.#send(request);
    });
  }

  #send(request: ShimRequest): void {
    if (this.#child.connected) this.#child.send(request, () => {});
    // A signal's id is that of a running command, whose exit still has to be reported.
    else if ('id' in request && this.#pending.has(request.id))
      this.#fail(request.id, podStoppedError);
  }

  #handleEvent(event: ShimEvent, stream?: Socket): void {
    // The client may have disconnected before its socket arrives.
    if (!stream && (event.type === 'peer-connection' || event.type === 'datagrams')) return;
    if (event.type === 'datagrams') {
      const { type: _, ...peer } = event;
      const socket = this.#trackUdpSocket(stream as unknown as UdpSocket);
      this.#peerSockets.add(socket.once('close', () => this.#peerSockets.delete(socket)));
      this.#onDatagrams(peer, socket);
      return;
    }
    if (event.type === 'blocked-listener') {
      if (stream) this.#holdDroppedPort(event, stream as unknown as SilentSocket);
      return;
    }
    if (event.type === 'redirected') {
      for (const socket of this.#peerSockets) socket.close();
      this.#droppedPorts.closeAll();
    }
    if (stream) prepareStream(stream);
    if (event.type === 'peer-connection') this.#onConnection(event, stream!);
    else if (event.type === 'ended') this.#handleExit(event.id, event.exitCode, event.message);
    else if (event.type === 'failed') this.#fail(event.id, new Error(event.message));
    else if (event.type === 'stream') this.#storeStream(event.id, event.name, stream);
    else if (event.type !== 'ready') {
      this.#pending.get(event.id)?.resolve(event, stream);
      this.#pending.delete(event.id);
    }
  }

  /** A stream may arrive after the shim has exited and its request has already failed. */
  #storeStream(id: number, name: StreamName, stream?: Socket): void {
    const pending = this.#pending.get(id);
    if (pending) pending.streams[name] = stream;
    else stream?.destroy();
  }

  /**
   * Keeps the listening socket of a peer that a NetworkPolicy blocks, so that connections to it
   * hang. If the peer was allowed in the meantime, this socket kept the shim from listening there,
   * so the configuration is sent again.
   */
  #holdDroppedPort(peer: PeerPort, socket: SilentSocket): void {
    if (!this.#droppedPorts.hold(peer, socket)) this.updateNetwork(this.#networkConfig!);
  }

  #trackUdpSocket(socket: UdpSocket): UdpSocket {
    socket.on('error', () => {});
    let isOpen = true;
    socket.once('close', () => {
      isOpen = false;
    });
    // An open socket would keep the Pod's network namespace alive.
    this.exited.then(() => isOpen && socket.close());
    return socket;
  }

  #handleExit(id: number, exitCode: number, message?: string): void {
    this.#exitHandlers.get(id)?.(exitCode, message);
    this.#exitHandlers.delete(id);
  }

  #fail(id: number, error: Error): void {
    this.#pending.get(id)?.reject(error);
    this.#pending.delete(id);
    this.#exitHandlers.delete(id);
  }

  #abortAll(): void {
    this.#droppedPorts.retain([]);
    for (const id of [...this.#pending.keys()]) this.#fail(id, podStoppedError);
    for (const id of [...this.#exitHandlers.keys()]) this.#handleExit(id, 137);
  }
}

function startShim(
  [program, ...args]: readonly string[],
  files: readonly string[],
  token: string,
): ChildProcess {
  const fds: number[] = [];
  try {
    for (const path of files) fds.push(openSync(path, 'r'));
    return spawn(program!, args, {
      stdio: ['ignore', 'ignore', 'pipe', 'ipc', ...fds],
      env: { PATH: process.env.PATH, POD_TOKEN: token },
      // The shim has to outlive a signal to the daemon's process group, to kill its containers.
      detached: true,
      cwd: '/',
    });
  } finally {
    for (const fd of fds) closeSync(fd);
  }
}

/** Allows half-close on a stream from the Pod, and treats an error as the end of the stream. */
function prepareStream(stream: Socket): void {
  stream.allowHalfOpen = true;
  stream.on('error', () => {});
}
