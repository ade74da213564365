import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** Where Debian installs the server binaries, in one directory per version. */
const debianRoot = '/usr/lib/postgresql';

/** Returns the directory of the newest PostgreSQL binaries, or undefined if none are installed. */
export function findPostgres(): string | undefined {
  if (!existsSync(debianRoot)) return undefined;
  return readdirSync(debianRoot)
    .sort((a, b) => Number(b) - Number(a))
    .map((version) => join(debianRoot, version, 'bin'))
    .find((folder) => existsSync(join(folder, 'postgres')));
}

/** A throwaway PostgreSQL server for tests, on a free port of 127.0.0.1. */
export class TestPostgres {
  readonly address: string;
  readonly #binDir: string;
  readonly #folder: string;
  readonly #reservation: Socket;
  readonly #port: number;
  #server: ChildProcess | undefined;

  private constructor(binDir: string, folder: string, reservation: Socket) {
    this.#binDir = binDir;
    this.#folder = folder;
    this.#reservation = reservation;
    this.#port = reservation.localPort!;
    this.address = `postgres://teacher@127.0.0.1:${this.#port}/postgres`;
  }

  static async start(): Promise<TestPostgres> {
    const binDir = findPostgres()!;
    const folder = mkdtempSync(join(tmpdir(), 'postgres-'));
    const { uid, gid } = serverUser();
    if (uid !== undefined) chownSync(folder, uid, gid!);
    const options = ['--username=teacher', '--auth=trust', '--encoding=UTF8', '--locale=C'];
    execFileSync(join(binDir, 'initdb'), [...options, '--no-sync', join(folder, 'data')], {
      uid,
      gid,
      cwd: '/',
      stdio: 'ignore',
    });
    const server = new TestPostgres(binDir, folder, await reservePort());
    await server.run();
    return server;
  }

  /** Starts the server process and waits until it accepts connections. Rejects if it exits first. */
  async run(maxConnections = 60): Promise<void> {
    const settings = [
      `port=${this.#port}`,
      'listen_addresses=127.0.0.1',
      // Safe because tests only kill the server, never the machine.
      'fsync=off',
      `max_connections=${maxConnections}`,
      `unix_socket_directories=${this.#folder}`,
    ];
    const flags = settings.flatMap((setting) => ['-c', setting]);
    const server = spawn(
      join(this.#binDir, 'postgres'),
      ['-D', join(this.#folder, 'data'), ...flags],
      { ...serverUser(), cwd: '/', stdio: 'ignore' },
    );
    this.#server = server;
    const readyArgs = ['-h', '127.0.0.1', '-p', String(this.#port)];
    while (isRunning(server)) {
      try {
        execFileSync(join(this.#binDir, 'pg_isready'), readyArgs, { stdio: 'ignore' });
        return;
      } catch {
        await sleep(50);
      }
    }
    throw new Error(
      `PostgreSQL exited with ${server.exitCode ?? server.signalCode} during startup.`,
    );
  }

  /** Enables TLS with this certificate from the next start. */
  enableTls({ certificate, key }: { readonly certificate: string; readonly key: string }): void {
    const { uid, gid } = serverUser();
    for (const [name, text] of Object.entries({ 'server.crt': certificate, 'server.key': key })) {
      const path = join(this.#folder, 'data', name);
      writeFileSync(path, text, { mode: 0o600 });
      if (uid !== undefined) chownSync(path, uid, gid!);
    }
    writeFileSync(join(this.#folder, 'data', 'postgresql.auto.conf'), 'ssl = on\n');
  }

  /** Stops the server as a restart would, dropping all connections. */
  async stop(signal: 'SIGINT' | 'SIGQUIT' = 'SIGINT'): Promise<void> {
    const server = this.#server;
    if (!server || !isRunning(server)) return;
    this.#server = undefined;
    const exited = new Promise((resolve) => server.once('exit', resolve));
    server.kill(signal);
    await exited;
  }

  async destroy(): Promise<void> {
    await this.stop();
    this.#reservation.destroy();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

function isRunning({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode === null && signalCode === null;
}

/** PostgreSQL won't run as root, so root uses the `postgres` user from Debian's package. */
function serverUser(): { readonly uid?: number; readonly gid?: number } {
  if (process.getuid?.() !== 0) return {};
  const idOf = (flag: string) =>
    Number(execFileSync('id', [flag, 'postgres'], { encoding: 'utf8' }));
  return { uid: idOf('-u'), gid: idOf('-g') };
}

/**
 * Reserves a port for the server, even across restarts, by holding a connection on it. Linux never
 * picks such a port for a request for any free port, but still lets a process bind it explicitly.
 */
async function reservePort(): Promise<Socket> {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  connect((listener.address() as AddressInfo).port, '127.0.0.1').unref();
  const [socket] = await once(listener, 'connection');
  listener.close();
  return socket.unref();
}
