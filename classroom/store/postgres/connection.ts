import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { checkAddress, hidePassword, readSettings } from './address.ts';
import { explainFault, isCollision, isNotReady, isPassing, refusePooler } from './explain-fault.ts';

/** How connections are made. */
export interface ConnectionSettings {
  /** The schema in which tables without one are looked for. */
  readonly schema?: string;
  /** Told once when the database is gone, and once when it is back. */
  readonly tell?: (line: string) => void;
}

/** So long a restart of the database may take. */
const patienceMs = 10 * 60_000;
const pauseMs = 500;
/** A statement takes a few milliseconds, and a server has a hundred connections for all workers together. */
const mostConnections = 2;
const idleMs = 2000;

/** Hangs up when it cannot log in. Else it keeps the program alive until the server loses patience, which takes a minute. */
class Client extends pg.Client {
  override connect(): Promise<pg.Client>;
  override connect(told: (error: Error | null) => void): void;
  override connect(told?: (error: Error | null) => void): Promise<pg.Client> | undefined {
    if (!told) return super.connect();
    super.connect((error: Error | null) => {
      if (error) this.end().catch(() => {});
      told(error);
    });
    return undefined;
  }
}

/** Connections with a PostgreSQL server. What is asked while it restarts is asked again when it is back. */
export class Connection {
  /** Without its password. */
  readonly address: string;
  readonly #given: string;
  readonly #settings: ConnectionSettings;
  readonly #pool: pg.Pool;
  readonly #tell: (line: string) => void;
  #isGone = false;

  private constructor(address: string, settings: ConnectionSettings) {
    const { schema, tell = () => {} } = settings;
    this.address = hidePassword(address);
    this.#given = address;
    this.#settings = settings;
    this.#tell = tell;
    this.#pool = new pg.Pool({
      Client,
      ...readSettings(address, schema),
      max: mostConnections,
      connectionTimeoutMillis: 10_000,
      idleTimeoutMillis: idleMs,
      // A server that lost its power says nothing.
      keepAlive: true,
      keepAliveInitialDelayMillis: 10_000,
      // A computer that vanishes in the middle of a transaction would keep its locks for two hours.
      idle_in_transaction_session_timeout: 60_000,
      application_name: 'course',
    });
    // A connection that is lost while nobody uses it: the next question opens another one.
    this.#pool.on('error', () => {});
    // Or between two questions, or as soon as it is there: the next question on it fails.
    this.#pool.on('connect', (client) => client.on('error', () => {}));
  }

  /** Connects once, so that a wrong address is told at once. Rejects with ClassInputError. */
  static async open(address: string, settings: ConnectionSettings = {}): Promise<Connection> {
    checkAddress(address);
    const connection = new Connection(address, settings);
    for (const end = Date.now() + patienceMs; ; await sleep(pauseMs))
      try {
        const { rows } = await connection.#pool.query('show search_path');
        connection.#noteAnswer();
        if (settings.schema && rows[0].search_path !== settings.schema)
          throw refusePooler(connection.address);
        return connection;
      } catch (error) {
        if (!isNotReady(error) || Date.now() > end) {
          await connection.close();
          throw explainFault(error, connection.address);
        }
        connection.#noteSilence(error);
      }
  }

  /** Connections with the same database that look for tables in this schema. */
  within(schema: string): Connection {
    return new Connection(this.#given, { ...this.#settings, schema });
  }

  /** Lends a connection to `work`, and to a second try of it if the database is lost on the way. So `work` must bear to be repeated. */
  async lend<T>(work: (client: pg.PoolClient) => Promise<T>): Promise<T> {
    for (const end = Date.now() + patienceMs; ; await sleep(pauseMs))
      try {
        const result = await this.#lendOnce(work);
        this.#noteAnswer();
        return result;
      } catch (error) {
        if (!(isPassing(error) || isCollision(error)) || Date.now() > end)
          throw explainFault(error, this.address);
        if (!isCollision(error)) this.#noteSilence(error);
      }
  }

  #noteAnswer(): void {
    if (this.#isGone) this.#tell(`The database ${this.address} is reachable again.`);
    this.#isGone = false;
  }

  #noteSilence(error: unknown): void {
    const { message } = error as Error;
    if (!this.#isGone)
      this.#tell(`The database ${this.address} isn't responding (${message}). Waiting for it.`);
    this.#isGone = true;
  }

  async #lendOnce<T>(work: (client: pg.PoolClient) => Promise<T>): Promise<T> {
    const client = await this.#pool.connect();
    let fault: unknown;
    try {
      return await work(client);
    } catch (error) {
      fault = error;
      throw error;
    } finally {
      // After a fault, nobody knows what state it is in: pg-boss leaves transactions open.
      client.release(fault !== undefined);
    }
  }

  close(): Promise<void> {
    return this.#pool.end();
  }
}
