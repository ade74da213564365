import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { isIP } from 'node:net';
import type { Packet, RecordType } from 'dns-packet';
import { type DecodedPacket, decode, encode, RECURSION_DESIRED, streamEncode } from 'dns-packet';
import { connectAddress, describeErrno, isInCluster } from './connect-address.ts';
import { withDeadline } from './deadline.ts';
import { findPodHome, readPodFile } from './pod-files.ts';

/** A DNS query and how to send it. */
export interface Query {
  readonly name: string;
  readonly type: RecordType;
  readonly server: string;
  readonly port?: number | undefined;
  /** Whether to try the search list from resolv.conf. */
  readonly search?: boolean;
  readonly tcp?: boolean;
  readonly timeoutMs?: number | undefined;
}

/** A decoded DNS reply. */
export interface Reply extends DecodedPacket {
  /** For example, `NXDOMAIN`. */
  readonly rcode: string;
  /** The full name that was queried, including any search domain. */
  readonly name: string;
  readonly bytes: number;
  readonly transport: 'UDP' | 'TCP';
}

/** The DNS server didn't respond. The message is what the BIND tools print. */
export class NoServerError extends Error {}

/** Returns the Pod's first DNS server. */
export function findNameServer(): string {
  return readSetting('nameserver')[0] ?? '127.0.0.1';
}

/**
 * Returns the first reply that has records, or else the most informative one. Throws NoServerError.
 * Upstream: resolv.conf(5).
 */
export async function resolve(query: Query): Promise<Reply> {
  const replies: Reply[] = [];
  for (const name of listCandidates(query)) {
    const reply = await exchange({ ...query, name });
    if (reply.answers?.length) return reply;
    replies.push(reply);
  }
  return replies.find(({ rcode }) => rcode === 'NOERROR') ?? replies.at(-1)!;
}

/** Returns the name for a reverse lookup of an IPv4 address. */
export function reverseName(address: string): string {
  return `${address.split('.').reverse().join('.')}.in-addr.arpa.`;
}

/** An address and its names, canonical name first. */
export interface HostEntry {
  readonly address: string;
  readonly names: readonly string[];
}

/** Resolves a name the way the C library does: first in the hosts file, then through DNS. */
export async function lookUpHost(name: string): Promise<HostEntry[]> {
  if (isIP(name)) return [{ address: name, names: [name] }];
  const [address, ...names] =
    readPodFile('hosts').find((fields) => fields.includes(name.toLowerCase(), 1)) ?? [];
  if (address) return [{ address, names }];
  const query = { name, type: 'A', server: findNameServer(), search: true } as const;
  const reply = await resolve(query).catch(() => undefined);
  const addresses = (reply?.answers ?? []).flatMap((each) =>
    each.type === 'A' ? [{ address: each.data, names: [each.name] }] : [],
  );
  return addresses.length > 0 ? addresses : lookUpOnHost(name);
}

/** Without isolation, a Pod shares the host's network, so fall back to the host's resolver. */
async function lookUpOnHost(name: string): Promise<HostEntry[]> {
  if (!findPodHome() || !name.includes('.') || /\.(svc|local)\.?$/.test(name)) return [];
  const { lookup } = await import('node:dns/promises');
  const addresses = await lookup(name, { family: 4, all: true }).catch(() => []);
  return addresses.map(({ address }) => ({ address, names: [name] }));
}

function readSetting(name: string): string[] {
  return readPodFile('resolv.conf').flatMap(([first, ...rest]) => (first === name ? rest : []));
}

function listCandidates({ name, search }: Query): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1) || '.'];
  if (!search) return [name];
  const ndots = Number(/ndots:(\d+)/.exec(readSetting('options').join(' '))?.[1] ?? 1);
  const qualified = readSetting('search').map((domain) => `${name}.${domain}`);
  return name.split('.').length > ndots ? [name, ...qualified] : [...qualified, name];
}

async function exchange(query: Query): Promise<Reply> {
  const { name, type, server, port = 53, tcp, timeoutMs = 5000 } = query;
  const id = Math.floor(Math.random() * 0x10000);
  const packet: Packet = { id, flags: RECURSION_DESIRED, questions: [{ name, type }] };
  // A Pod without isolation reaches cluster addresses through a gateway that only carries TCP.
  const useTcp = tcp || (findPodHome() !== undefined && isInCluster(server));
  const sent = (useTcp ? queryOverTcp : queryOverUdp)(packet, server, port);
  const bytes = await withDeadline(sent, timeoutMs).catch((error: Error) => {
    const reason = describeErrno(error).toLowerCase().replace('connection timed', 'timed');
    const summary = `;; communications error to ${server}#${port}: ${reason}`;
    throw new NoServerError(`${summary}\n;; no servers could be reached`, { cause: error });
  });
  const reply = decode(bytes) as DecodedPacket & Pick<Reply, 'rcode'>;
  if (reply.flag_tc && !useTcp) return exchange({ ...query, tcp: true });
  return { ...reply, name, bytes: bytes.length, transport: useTcp ? 'TCP' : 'UDP' };
}

async function queryOverUdp(packet: Packet, server: string, port: number): Promise<Buffer> {
  const socket = createSocket(isIP(server) === 6 ? 'udp6' : 'udp4').unref();
  try {
    socket.connect(port, server);
    await once(socket, 'connect');
    socket.send(encode(packet));
    return (await once(socket, 'message'))[0];
  } finally {
    socket.close();
  }
}

async function queryOverTcp(packet: Packet, server: string, port: number): Promise<Buffer> {
  const socket = await connectAddress(server, port);
  socket.write(streamEncode(packet));
  let received = Buffer.alloc(0);
  for await (const chunk of socket) {
    received = Buffer.concat([received, chunk]);
    if (received.length > 2 && received.length >= 2 + received.readUInt16BE())
      return received.subarray(2);
  }
  throw new Error('end of file');
}
