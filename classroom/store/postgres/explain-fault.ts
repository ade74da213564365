import { ClassInputError } from '../../assignment/class-input-error.ts';

/** An error of the network or of PostgreSQL. */
interface DatabaseFault extends Error {
  /** `ECONNREFUSED`, or five characters of PostgreSQL. */
  readonly code?: string;
}

/**
 * Upstream: the PostgreSQL manual, Appendix A: class 08, 57P01 to 57P03 for a server that ends or starts, 25P03 for a computer that
 * slept in the middle of a transaction, and 53300 for a server that has no free connection: others leave theirs soon. While a
 * container restarts, its name is unknown.
 */
const passing =
  /^(?:08|57P0[123]|25P03|53300|ECONNREFUSED|ECONNRESET|EPIPE|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|ENOTFOUND|EAI_AGAIN)/;

/** Whether it can be over in a moment, because the server restarts, others use all its connections, or the network was gone. */
export function isPassing(fault: unknown): boolean {
  const { code = '', message = '' } = fault as DatabaseFault;
  if (isPooler.test(message)) return false;
  // The driver gives no code where the server hung up on it.
  return passing.test(code) || /Connection terminated|connection timeout|Client has/.test(message);
}

/** What PgBouncer says to the settings that a connection begins with. */
const isPooler = /unsupported startup parameter/;
const useDirect =
  "It's behind a connection pooler such as PgBouncer, which doesn't preserve session settings. Connect to PostgreSQL directly, usually on port 5432.";

/** For a connection that has lost its settings on the way, so that tables would lie in the wrong place. */
export function refusePooler(address: string): ClassInputError {
  return new ClassInputError(`Can't use the database ${address} over this connection.`, useDirect);
}

const givePassword =
  'Set it in PGPASSWORD, in ~/.pgpass, or in the address: COURSE_DATABASE=postgres://USER:PASSWORD@HOST/DATABASE';
const useOwner =
  'Connect as the user that created the classes there. To create the first class, a user needs this permission: grant create on database NAME to USER';

/**
 * Whether others were in the way, so that the same works at once or a little later: a deadlock that PostgreSQL has ended (40P01),
 * changes at the same time (40001), or no connection of our own that became free in time.
 */
export function isCollision(fault: unknown): boolean {
  const { code = '', message = '' } = fault as DatabaseFault;
  return /^40(?:P01|001)$/.test(code) || message.startsWith('timeout exceeded');
}

const reasons: Readonly<Record<string, readonly [what: string, fix: string]>> = {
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
  '28P01': ['the password is wrong', givePassword],
  '28000': [
    "this user isn't allowed to connect",
    'Check the user name, and pg_hba.conf on the server. If the server requires encryption, append ?sslmode=require to the address.',
  ],
  '3D000': ['there is no such database', 'Create it with: createdb NAME'],
  '3F000': ["this user doesn't have permission", useOwner],
  '42501': ["this user doesn't have permission", useOwner],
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
/** What the server says of these tells more than the reason alone. */
const quoted = new Set(['22P05', '28000', '3F000', '42501', '42P01']);

/** Whether the server is there, but ends or starts at this moment, or too many use it. */
export function isNotReady(fault: unknown): boolean {
  return /^(?:53300|57P0[123])$/.test((fault as DatabaseFault).code ?? '');
}

/** The same in words for the teacher; an error that is a mistake of ours stays as it is. */
export function explainFault(fault: unknown, address: string): unknown {
  const { code = '', message } = fault as DatabaseFault;
  const [what, fix] = reasons[code] ?? explainMessage(fault as DatabaseFault) ?? [];
  if (!what) return fault;
  const said = quoted.has(code) ? ` (${message})` : '';
  return new ClassInputError(`Can't use the database ${address}: ${what}${said}.`, fix!);
}

/** The driver's own errors have no code of PostgreSQL. */
function explainMessage(fault: DatabaseFault): readonly [string, string] | null {
  const { code = '', message } = fault;
  if (isPooler.test(message)) return [message, useDirect];
  if (/password must be a string/i.test(message)) return ['it requires a password', givePassword];
  if (/CERT|SIGNATURE/.test(code))
    return [
      `its certificate is not trusted (${message})`,
      'Add its CA certificate to the address: ?sslrootcert=FILE\nOn a trusted network, ?sslmode=no-verify connects without this check.',
    ];
  if (isPassing(fault) || /SSL|SASL|password|ENOENT/.test(message))
    return [message, 'Check the address: postgres://USER@HOST:PORT/DATABASE'];
  return null;
}
