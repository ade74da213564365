import { ClassInputError } from '../../inputs/common/class-input-error.ts';

/** A network or PostgreSQL error. */
interface DatabaseError extends Error {
  /** A Node code such as `ECONNREFUSED`, or a five-character SQLSTATE. */
  readonly code?: string;
}

/**
 * Error codes that are worth retrying. Upstream: the PostgreSQL manual, Appendix A.
 * Class 08 is connection errors, 57P01 to 57P03 a server that's stopping or starting, 25P03 a
 * machine that slept during a transaction, and 53300 no free connections (others release theirs
 * soon). DNS errors are included because a container's name doesn't resolve while it restarts.
 */
const transientCodes =
  /^(?:08|57P0[123]|25P03|53300|ECONNREFUSED|ECONNRESET|EPIPE|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|ENOTFOUND|EAI_AGAIN)/;

/**
 * Checks whether an error is likely to be temporary: a server restart, exhausted connections or a
 * network outage.
 */
export function isTransientError(error: unknown): boolean {
  const { code = '', message = '' } = error as DatabaseError;
  if (poolerPattern.test(message)) return false;
  // The driver sets no code when the server closes the connection.
  return (
    transientCodes.test(code) || /Connection terminated|connection timeout|Client has/.test(message)
  );
}

/** PgBouncer's response to a connection's startup settings. */
const poolerPattern = /unsupported startup parameter/;
const connectDirectlyHint =
  "It's behind a connection pooler such as PgBouncer, which doesn't preserve session settings. Connect to PostgreSQL directly, usually on port 5432.";

/**
 * Returns the error for a connection that lost its settings in transit, which would put tables in
 * the wrong schema.
 */
export function poolerError(address: string): ClassInputError {
  return new ClassInputError(
    `Can't use the database ${address} over this connection.`,
    connectDirectlyHint,
  );
}

const passwordHint =
  'Set it in PGPASSWORD, in ~/.pgpass, or in the address: COURSE_DATABASE=postgres://USER:PASSWORD@HOST/DATABASE';
const permissionHint =
  'Connect as the user that created the classes there. To create the first class, a user needs this permission: grant create on database NAME to USER';

/**
 * Checks for contention that a retry will resolve: a deadlock that PostgreSQL broke (40P01), a
 * serialization failure (40001), or a timeout waiting for our own pool.
 */
export function isContention(error: unknown): boolean {
  const { code = '', message = '' } = error as DatabaseError;
  return /^40(?:P01|001)$/.test(code) || message.startsWith('timeout exceeded');
}

const explanations: Readonly<Record<string, readonly [what: string, fix: string]>> = {
  ECONNREFUSED: [
    'nothing is listening at that address',
    'Check the host and port, and that PostgreSQL is running.',
  ],
  ENOTFOUND: ['there is no such host', 'Check the host name.'],
  EAI_AGAIN: ["the host name can't be resolved", 'Check the name and your network.'],
  ETIMEDOUT: [
    'the connection timed out',
    'Check the host, and whether a firewall is blocking the connection.',
  ],
  '22P05': [
    "its encoding can't store all the characters in the class",
    'Create a new database for the class: createdb --encoding=UTF8 --template=template0 NAME',
  ],
  '25006': ["it's read-only", "It's probably a replica. Use the address of the primary server."],
  '28P01': ['the password is wrong', passwordHint],
  '28000': [
    "this user isn't allowed to connect",
    'Check the user name, and pg_hba.conf on the server. If the server requires encryption, append ?sslmode=require to the address.',
  ],
  '3D000': ['there is no such database', 'Create it with: createdb NAME'],
  '3F000': ["this user doesn't have permission", permissionHint],
  '42501': ["this user doesn't have permission", permissionHint],
  '42P01': [
    'the class no longer exists',
    'Was it deleted with "class remove"? `class status` lists the existing classes.',
  ],
  '57014': [
    'it canceled a statement that took too long',
    'Remove the limit for this user: alter role USER set statement_timeout = 0',
  ],
  '53100': ['its disk is full', 'Free up some space, then run the same command again.'],
  '53300': [
    'it has no free connections',
    'Raise max_connections on the server, or use fewer workers.',
  ],
};
/** For these codes, the server's message adds useful detail. */
const codesWithDetail = new Set(['22P05', '28000', '3F000', '42501', '42P01']);

/** Checks whether the server is reachable but stopping, starting or out of connections. */
export function isNotReady(error: unknown): boolean {
  return /^(?:53300|57P0[123])$/.test((error as DatabaseError).code ?? '');
}

/**
 * Converts a database error into a ClassInputError that tells the teacher what to do. Errors that
 * are our own bugs are returned unchanged.
 */
export function explainDatabaseError(error: unknown, address: string): unknown {
  const { code = '', message } = error as DatabaseError;
  const [problem, fix] = explanations[code] ?? explainMessage(error as DatabaseError) ?? [];
  if (!problem) return error;
  const detail = codesWithDetail.has(code) ? ` (${message})` : '';
  return new ClassInputError(`Can't use the database ${address}: ${problem}${detail}.`, fix!);
}

/** Explains the driver's own errors, which have no SQLSTATE. */
function explainMessage(error: DatabaseError): readonly [string, string] | null {
  const { code = '', message } = error;
  if (poolerPattern.test(message)) return [message, connectDirectlyHint];
  if (/password must be a string/i.test(message)) return ['it requires a password', passwordHint];
  if (/CERT|SIGNATURE/.test(code))
    return [
      `its certificate is not trusted (${message})`,
      'Add its CA certificate to the address: ?sslrootcert=FILE\nOn a trusted network, ?sslmode=no-verify connects without this check.',
    ];
  // Class 53 is a lack of resources, and 58 an error of the server's operating system.
  if (/^5[38]/.test(code)) return [message, "Check the server's disk, memory and log."];
  if (isTransientError(error) || /SSL|SASL|password|ENOENT/.test(message))
    return [message, 'Check the address: postgres://USER@HOST:PORT/DATABASE'];
  return null;
}
