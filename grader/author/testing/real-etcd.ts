import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { Agent, type IncomingMessage, request } from 'node:http';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import { atExit, createTempFolder, removeTempFolder } from '../../../platform/index.ts';

/**
 * A real etcd server for tests. It listens on free loopback ports, and its data directory is
 * deleted when it stops.
 */
export interface RealEtcd {
  /**
   * Posts JSON to the gRPC gateway, for example to `/v3/kv/put`. Returns the parsed response body,
   * even for an error.
   */
  post(path: string, body: object): Promise<unknown>;
  /**
   * Posts JSON messages to a streaming endpoint such as `/v3/watch` and yields the responses as
   * they arrive. Breaking out of the loop closes the stream.
   */
  stream(path: string, ...messages: object[]): AsyncGenerator<unknown>;
  /** Kills the server by its process id and deletes its data. */
  stop(): Promise<void>;
}

/** Starts a server on two free ports, and resolves once it's ready for clients. */
export async function startRealEtcd([clientPort, peerPort]: readonly number[]): Promise<RealEtcd> {
  const dir = createTempFolder('course-etcd-', existsSync('/dev/shm') ? '/dev/shm' : tmpdir());
  const child = spawn(
    'etcd',
    buildFlags(dir, `http://127.0.0.1:${clientPort}`, `http://127.0.0.1:${peerPort}`),
    { stdio: ['ignore', 'ignore', 'pipe'] },
  );
  const exited = new Promise<void>((resolve) => {
    child.once('exit', () => resolve());
    child.once('error', () => resolve());
  });
  const removeExitHook = atExit(() => void child.kill('SIGKILL'));
  const agent = new Agent({ keepAlive: true, maxSockets: 8 });

  async function stop(): Promise<void> {
    agent.destroy();
    child.kill('SIGKILL');
    await exited;
    removeExitHook();
    removeTempFolder(dir);
  }

  try {
    await waitUntilServing(child, exited);
  } catch (error) {
    await stop();
    throw error;
  }
  const send = (path: string, messages: object[]) =>
    postJson(
      agent,
      Number(clientPort),
      path,
      messages.map((each) => JSON.stringify(each)).join('\n'),
    );
  return {
    post: async (path, body) => json(await send(path, [body])),
    stream: (path, ...messages) => readJsonLines(send(path, messages)),
    stop,
  };
}

function buildFlags(dir: string, clientUrl: string, peerUrl: string): string[] {
  return Object.entries({
    name: 'course',
    'data-dir': dir,
    'listen-client-urls': clientUrl,
    'advertise-client-urls': clientUrl,
    'listen-peer-urls': peerUrl,
    'initial-advertise-peer-urls': peerUrl,
    'initial-cluster': `course=${peerUrl}`,
    logger: 'zap',
    'log-outputs': 'stderr',
  }).flatMap(([name, value]) => [`--${name}`, value]);
}

/** Reads etcd's log until it reports that it's serving clients. */
async function waitUntilServing(child: ChildProcess, exited: Promise<void>): Promise<void> {
  const recentLines: string[] = [];
  const serving = new Promise<boolean>((resolve, reject) => {
    child.once('error', reject);
    createInterface({ input: child.stderr! }).on('line', (line) => {
      if (recentLines.push(line) > 20) recentLines.shift();
      if (line.includes('serving client traffic')) resolve(true);
    });
    void exited.then(() => resolve(false));
  });
  if (!(await serving))
    throw new Error(
      `etcd exited before it was ready for clients. Its log:\n${recentLines.join('\n')}`,
    );
}

function postJson(
  agent: Agent,
  port: number,
  path: string,
  text: string,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const headers = {
      'content-type': 'application/json',
      'content-length': Buffer.byteLength(text),
    };
    request({ agent, host: '127.0.0.1', port, path, method: 'POST', headers }, resolve)
      .on('error', reject)
      .end(text);
  });
}

async function* readJsonLines(response: Promise<IncomingMessage>): AsyncGenerator<unknown> {
  const stream = await response;
  try {
    for await (const line of createInterface({ input: stream })) yield JSON.parse(line);
  } finally {
    stream.destroy();
  }
}
