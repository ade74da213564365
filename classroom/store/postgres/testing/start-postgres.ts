import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** Where Debian's packages put the server's programs, the newest version first. */
const debian = '/usr/lib/postgresql';

/** The folder of the server's programs; undefined where PostgreSQL is not installed. */
export function findPostgres(): string | undefined {
  if (!existsSync(debian)) return undefined;
  return readdirSync(debian)
    .sort((a, b) => Number(b) - Number(a))
    .map((version) => join(debian, version, 'bin'))
    .find((folder) => existsSync(join(folder, 'postgres')));
}

/** A PostgreSQL server of a test's own, on a free port of 127.0.0.1. */
export class TestPostgres {
  readonly address: string;
  readonly #programs: string;
  readonly #folder: string;
  readonly #reservation: Socket;
  readonly #port: number;
  #server: ChildProcess | undefined;

  private constructor(programs: string, folder: string, reservation: Socket) {
    this.#programs = programs;
    this.#folder = folder;
    this.#reservation = reservation;
    this.#port = reservation.localPort!;
    this.address = `postgres://teacher@127.0.0.1:${this.#port}/postgres`;
  }

  static async start(): Promise<TestPostgres> {
    const programs = findPostgres()!;
    const folder = mkdtempSync(join(tmpdir(), 'postgres-'));
    const { uid, gid } = serverUser();
    if (uid !== undefined) chownSync(folder, uid, gid!);
    const options = ['--username=teacher', '--auth=trust', '--encoding=UTF8', '--locale=C'];
    execFileSync(join(programs, 'initdb'), [...options, '--no-sync', join(folder, 'data')], {
      uid,
      gid,
      cwd: '/',
      stdio: 'ignore',
    });
    const server = new TestPostgres(programs, folder, await reservePort());
    await server.run();
    return server;
  }

  /** Starts it. Resolves when it answers. */
  async run(mostConnections = 60): Promise<void> {
    const settings = [
      `port=${this.#port}`,
      'listen_addresses=127.0.0.1',
      // Tests end the server, never the machine.
      'fsync=off',
      `max_connections=${mostConnections}`,
      `unix_socket_directories=${this.#folder}`,
    ];
    const flags = settings.flatMap((each) => ['-c', each]);
    this.#server = spawn(
      join(this.#programs, 'postgres'),
      ['-D', join(this.#folder, 'data'), ...flags],
      { ...serverUser(), cwd: '/', stdio: 'ignore' },
    );
    const ready = ['-h', '127.0.0.1', '-p', String(this.#port)];
    for (;;)
      try {
        execFileSync(join(this.#programs, 'pg_isready'), ready, { stdio: 'ignore' });
        return;
      } catch {
        await sleep(50);
      }
  }

  /** Lets it speak TLS with this certificate from the next start on. */
  allowTls({ certificate, key }: { readonly certificate: string; readonly key: string }): void {
    const { uid, gid } = serverUser();
    for (const [name, text] of Object.entries({ 'server.crt': certificate, 'server.key': key })) {
      const path = join(this.#folder, 'data', name);
      writeFileSync(path, text, { mode: 0o600 });
      if (uid !== undefined) chownSync(path, uid, gid!);
    }
    writeFileSync(join(this.#folder, 'data', 'postgresql.auto.conf'), 'ssl = on\n');
  }

  /** Ends it as a restart does: whoever is connected loses the connection. */
  async stop(signal: 'SIGINT' | 'SIGQUIT' = 'SIGINT'): Promise<void> {
    const server = this.#server;
    if (!server) return;
    this.#server = undefined;
    const gone = new Promise((resolve) => server.once('exit', resolve));
    server.kill(signal);
    await gone;
  }

  async end(): Promise<void> {
    await this.stop();
    this.#reservation.destroy();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

/** PostgreSQL does not run as root. Debian's package brings a user for it. */
function serverUser(): { readonly uid?: number; readonly gid?: number } {
  if (process.getuid?.() !== 0) return {};
  const idOf = (flag: string) =>
    Number(execFileSync('id', [flag, 'postgres'], { encoding: 'utf8' }));
  return { uid: idOf('-u'), gid: idOf('-g') };
}

/**
 * A connection whose own port is free for a server, and stays so between its runs: Linux gives a port with a connection to nobody
 * who asks for any port, but to one who names it.
 */
async function reservePort(): Promise<Socket> {
  const listener = createServer().listen(0, '127.0.0.1');
  await once(listener, 'listening');
  connect((listener.address() as AddressInfo).port, '127.0.0.1').unref();
  const [socket] = await once(listener, 'connection');
  listener.close();
  return socket.unref();
}
