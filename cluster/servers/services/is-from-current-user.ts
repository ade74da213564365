import { readFile } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { endianness, release } from 'node:os';

/** The prefix that the kernel shows for an IPv4-mapped IPv6 address. */
const ipv4MappedPrefix = `${'0'.repeat(16)}${endianness() === 'LE' ? 'FFFF0000' : '0000FFFF'}`;
/** Another user must not be able to fill the disk with the log. */
const maxLoggedRefusals = 1000;
const closedReason = 'its client closed it before we could tell whose it was';

let refusalCount = 0;

/** A socket in one of the kernel's tables. */
interface SocketEntry {
  readonly uid: number;
  /** The kernel forgets the owner of a socket that its process has closed. */
  readonly isClosed: boolean;
}

/**
 * One of the kernel's socket tables. Reading it takes milliseconds, because the kernel walks every
 * bucket, so the connections that arrive during one reading share the next.
 */
class SocketTable {
  #current: Promise<unknown> = Promise.resolve();
  #next: Promise<string> | undefined;

  constructor(private readonly name: string) {}

  async find(local: string, remote: string): Promise<SocketEntry | undefined> {
    const text = await this.#read();
    const start = text.indexOf(`: ${local} ${remote} `);
    if (start < 0) return undefined;
    // The addresses are followed by the state, queues, timers, retries, UID, timeout and inode.
    const [uid, , inode] = text.slice(start, text.indexOf('\n', start)).split(/ +/).slice(7);
    return { uid: Number(uid), isClosed: inode === '0' };
  }

  /** A reading that's already under way may be older than the connection. */
  #read(): Promise<string> {
    this.#next ??= this.#current.then(() => {
      this.#next = undefined;
      // Without IPv6 there is no table, and a socket that isn't found is refused.
      const reading = readFile(`/proc/net/${this.name}`, 'latin1').catch(() => '');
      this.#current = reading;
      return reading;
    });
    return this.#next;
  }
}

const tcp = new SocketTable('tcp');
const tcp6 = new SocketTable('tcp6');

/**
 * Returns true if a local connection comes from the current user or root, and otherwise logs why it's
 * refused. Only Linux reveals who owns a connection, so this is always true elsewhere. Calls
 * `onLostMessage` if the client sent data and closed the connection, so it won't see the refusal.
 */
export async function isFromCurrentUser(
  socket: Socket,
  onLostMessage?: () => void,
): Promise<boolean> {
  if (process.platform !== 'linux') return true;
  const { remoteAddress = '', remotePort = 0, localAddress = '', localPort = 0 } = socket;
  const reason = await findObjection(
    toProcNetAddress(remoteAddress, remotePort),
    toProcNetAddress(localAddress, localPort),
  );
  if (reason && refusalCount++ < maxLoggedRefusals)
    console.error(`Refused a connection to ${localAddress}:${localPort}, because ${reason}.`);
  if (reason === closedReason && socket.bytesRead > 0) onLostMessage?.();
  return reason === undefined;
}

async function findObjection(client: string, server: string): Promise<string | undefined> {
  const entry =
    (await tcp.find(client, server)) ??
    (await tcp6.find(ipv4MappedPrefix + client, ipv4MappedPrefix + server)) ??
    // The kernel can skip a line if the table changes while it's read.
    (await tcp.find(client, server));
  // With WSL's mirrored networking, a Windows program's socket is in another kernel. Our own end
  // tells that from a client that has reset the connection.
  if (!entry && /microsoft/i.test(release()) && (await tcp.find(server, client))) return undefined;
  if (!entry || entry.isClosed) return closedReason;
  return [0, process.getuid!()].includes(entry.uid) ? undefined : `it's from user ${entry.uid}`;
}

/** Formats `127.0.0.1` and 80 as `0100007F:0050`. The address is in the host's byte order. */
function toProcNetAddress(address: string, port: number): string {
  const bytes = address.split('.').map(Number);
  if (endianness() === 'LE') bytes.reverse();
  const digits = [...bytes, port >> 8, port & 0xff].map((byte) =>
    byte.toString(16).padStart(2, '0').toUpperCase(),
  );
  return `${digits.slice(0, 4).join('')}:${digits.slice(4).join('')}`;
}
