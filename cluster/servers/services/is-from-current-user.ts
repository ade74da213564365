import { readFile } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { endianness } from 'node:os';

/** The prefix that the kernel shows for an IPv4-mapped IPv6 address. */
const ipv4MappedPrefix = '(?:0{16}(?:FFFF0000|0000FFFF))?';

/**
 * Returns true if a local connection comes from the current user or root. Only Linux reveals who
 * owns a connection, so this is always true elsewhere.
 */
export async function isFromCurrentUser({
  remoteAddress = '',
  remotePort = 0,
  localAddress = '',
  localPort = 0,
}: Socket): Promise<boolean> {
  if (process.platform !== 'linux') return true;
  const ends = [
    toProcNetAddress(remoteAddress, remotePort),
    toProcNetAddress(localAddress, localPort),
  ];
  const [remote, local] = ends.map((end) => ` ${ipv4MappedPrefix}${end}`);
  // The addresses are followed by the state, queues, timers, retries, UID, timeout and inode.
  const line = new RegExp(`:${remote}${local}(?: +\\S+){4} +(\\d+) +\\d+ +(\\d+)`);
  const tables = await Promise.all(
    ['tcp', 'tcp6'].map((table) => readFile(`/proc/net/${table}`, 'latin1').catch(() => '')),
  );
  const [, uid, inode] = line.exec(tables.join('')) ?? [];
  // A connection that its process has closed has inode 0, and the kernel reports its UID as 0 too.
  return inode !== undefined && inode !== '0' && [0, process.getuid!()].includes(Number(uid));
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
