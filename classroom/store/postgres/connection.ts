import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { redactPassword, toDriverOptions, validateAddress } from './address.ts';
import {
  explainDatabaseError,
  isContention,
  isNotReady,
  isTransientError,
  poolerError,
} from './database-errors.ts';

export interface ConnectionSettings {
  /** The schema for unqualified table names (`search_path`). */
  readonly schema?: string;
  /** Called once when the database goes down and once when it comes back. */
  readonly log?: (line: string) => void;
}

/** How long to keep retrying, which is enough for a database restart. */
const retryTimeoutMs = 10 * 60_000;
const retryDelayMs = 500;
/** Statements take a few milliseconds, and all workers share the server's 100 connections. */
const maxConnections = 2;
const idleTimeoutMs = 2000;

/**
 * A client that disconnects when login fails. Otherwise its socket keeps the process alive until
 * the server times out a minute later.
 */
class Client extends pg.Client {
  override connect(): Promise<pg.Client>;
  override connect(callback: (error: Error | null) => void): void;
  override connect(callback?: (error: Error | null) => void): Promise<pg.Client> | undefined {
    if (!callback) return super.connect();
    super.connect((error: Error | null) => {
      if (error) this.end().catch(() => {});
      callback(error);
    });
    return undefined;
  }
}

/** A PostgreSQL connection pool that retries queries until a restarting server is back. */
export class Connection {
  /** The connection URL without its password. */
  readonly address: string;
  readonly #fullAddress: string;
  readonly #settings: ConnectionSettings;
  readonly #pool: pg.Pool;
  readonly #log: (line: string) => void;
  #isDown = false;

  private constructor(address: string, settings: ConnectionSettings) {
    const { schema, log = () => {} } = settings;
    this.address = redactPassword(address);
    this.#fullAddress = address;
    this.#settings = settings;
    this.#log = log;
    this.#pool = new pg.Pool({
      Client,
      ...toDriverOptions(address, schema),
      max: maxConnections,
      connectionTimeoutMillis: 10_000,
      idleTimeoutMillis: idleTimeoutMs,
      // Detects a server that lost power without closing the connection.
      keepAlive: true,
      keepAliveInitialDelayMillis: 10_000,
      // Otherwise a machine that vanishes in the middle of a transaction would hold its locks for
      // two hours.
      idle_in_transaction_session_timeout: 60_000,
      application_name: 'course',
    });
    // Ignore errors on idle connections. The next query opens a new one.
    this.#pool.on('error', () => {});
    // Also ignore errors between two queries or right after connecting. The next query on that
    // connection fails.
    this.#pool.on('connect', (client) => client.on('error', () => {}));
  }

  /**
   * Connects right away, so that a wrong address is reported early. Rejects with ClassInputError.
   */
  static async open(address: string, settings: ConnectionSettings = {}): Promise<Connection> {
    validateAddress(address);
    const connection = new Connection(address, settings);
    for (const deadline = Date.now() + retryTimeoutMs; ; await sleep(retryDelayMs)) {
      try {
        const { rows } = await connection.#pool.query('show search_path');
        connection.#markUp();
        if (settings.schema && rows[0].search_path !== settings.schema)
          throw poolerError(connection.address);
        return connection;
      } catch (error) {
        if (!isNotReady(error) || Date.now() > deadline) {
          await connection.close();
          throw explainDatabaseError(error, connection.address);
        }
        connection.#markDown(error);
      }
    }
  }

  /** Creates another pool for the same database, with a different default schema. */
  withSchema(schema: string): Connection {
    return new Connection(this.#fullAddress, { ...this.#settings, schema });
  }

  /**
   * Runs `callback` with a pooled client, and again if the connection is lost, so it must be safe
   * to repeat.
   */
  async withClient<T>(callback: (client: pg.PoolClient) => Promise<T>): Promise<T> {
    for (const deadline = Date.now() + retryTimeoutMs; ; await sleep(retryDelayMs)) {
      try {
        const result = await this.#withClientOnce(callback);
        this.#markUp();
        return result;
      } catch (error) {
        if (!(isTransientError(error) || isContention(error)) || Date.now() > deadline)
          throw explainDatabaseError(error, this.address);
        if (!isContention(error)) this.#markDown(error);
      }
    }
  }

  #markUp(): void {
    if (this.#isDown) this.#log(`The database ${this.address} is reachable again.`);
    this.#isDown = false;
  }

  #markDown(error: unknown): void {
    const { message } = error as Error;
    if (!this.#isDown)
      this.#log(`The database ${this.address} isn't responding (${message}). Waiting for it.`);
    this.#isDown = true;
  }

  async #withClientOnce<T>(callback: (client: pg.PoolClient) => Promise<T>): Promise<T> {
    const client = await this.#pool.connect();
    let failure: unknown;
    try {
      return await callback(client);
    } catch (error) {
      failure = error;
      throw error;
    } finally {
      // Discard the client after an error, because its state is unknown.
      client.release(failure !== undefined);
    }
  }

  close(): Promise<void> {
    return this.#pool.end();
  }
}
