import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { isIP } from 'node:net';
import type { Packet, RecordType } from 'dns-packet';
import { type DecodedPacket, decode, encode, RECURSION_DESIRED, streamEncode } from 'dns-packet';
import { connectAddress, describeFailure, isInCluster } from './connect-address.ts';
import { withDeadline } from './deadline.ts';
import { findPodHome, readPodFile } from './pod-files.ts';

/** What a name server is asked, and how. */
export interface Query {
  readonly name: string;
  readonly type: RecordType;
  readonly server: string;
  readonly port?: number | undefined;
  /** Whether the search list of resolv.conf is tried. */
  readonly search?: boolean;
  readonly tcp?: boolean;
  readonly timeoutMs?: number | undefined;
}

/** What a name server has said. */
export interface Reply extends DecodedPacket {
  /** `NXDOMAIN` */
  readonly rcode: string;
  /** The whole name that was asked for. */
  readonly name: string;
  readonly bytes: number;
  readonly transport: 'UDP' | 'TCP';
}

/** The name server did not answer. The message is what the programs of BIND print. */
export class NoServer extends Error {}

/** The first name server of the Pod. */
export function findNameServer(): string {
  return readSetting('nameserver')[0] ?? '127.0.0.1';
}

/** Gives the first reply with records, or else the most telling one. Throws NoServer. Upstream: resolv.conf(5). */
export async function resolve(query: Query): Promise<Reply> {
  const replies: Reply[] = [];
  for (const name of listCandidates(query)) {
    const reply = await exchange({ ...query, name });
    if (reply.answers?.length) return reply;
    replies.push(reply);
  }
  return replies.find(({ rcode }) => rcode === 'NOERROR') ?? replies.at(-1)!;
}

/** The name under which an IPv4 address is looked up. */
export function reverseName(address: string): string {
  return `${address.split('.').reverse().join('.')}.in-addr.arpa.`;
}

/** An address with its names, the first of which is the canonical one. */
export interface HostEntry {
  readonly address: string;
  readonly names: readonly string[];
}

/** Finds the addresses of a name as the C library does: in the hosts file, then at the name server. */
export async function lookUpHost(name: string): Promise<HostEntry[]> {
  if (isIP(name)) return [{ address: name, names: [name] }];
  const [address, ...names] =
    readPodFile('hosts').find((words) => words.includes(name.toLowerCase(), 1)) ?? [];
  if (address) return [{ address, names }];
  const query = { name, type: 'A', server: findNameServer(), search: true } as const;
  const reply = await resolve(query).catch(() => undefined);
  const found = (reply?.answers ?? []).flatMap((each) =>
    each.type === 'A' ? [{ address: each.data, names: [each.name] }] : [],
  );
  return found.length > 0 ? found : askComputer(name);
}

/** Without walls, a Pod has the network of this computer, and its names. */
async function askComputer(name: string): Promise<HostEntry[]> {
  if (!findPodHome() || !name.includes('.') || /\.(svc|local)\.?$/.test(name)) return [];
  const { lookup } = await import('node:dns/promises');
  const found = await lookup(name, { family: 4, all: true }).catch(() => []);
  return found.map(({ address }) => ({ address, names: [name] }));
}

function readSetting(name: string): string[] {
  return readPodFile('resolv.conf').flatMap(([first, ...rest]) => (first === name ? rest : []));
}

function listCandidates({ name, search }: Query): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1) || '.'];
  if (!search) return [name];
  const ndots = Number(/ndots:(\d+)/.exec(readSetting('options').join(' '))?.[1] ?? 1);
  const longer = readSetting('search').map((domain) => `${name}.${domain}`);
  return name.split('.').length > ndots ? [name, ...longer] : [...longer, name];
}

async function exchange(query: Query): Promise<Reply> {
  const { name, type, server, port = 53, tcp, timeoutMs = 5000 } = query;
  const id = Math.floor(Math.random() * 0x10000);
  const packet: Packet = { id, flags: RECURSION_DESIRED, questions: [{ name, type }] };
  // The keeper's gateway carries no datagrams.
  const isStream = tcp || (findPodHome() !== undefined && isInCluster(server));
  const sent = (isStream ? sendStream : sendDatagram)(packet, server, port);
  const bytes = await withDeadline(sent, timeoutMs).catch((error: Error) => {
    const why = describeFailure(error).toLowerCase().replace('connection timed', 'timed');
    const what = `;; communications error to ${server}#${port}: ${why}`;
    throw new NoServer(`${what}\n;; no servers could be reached`, { cause: error });
  });
  const reply = decode(bytes) as DecodedPacket & Pick<Reply, 'rcode'>;
  if (reply.flag_tc && !isStream) return exchange({ ...query, tcp: true });
  return { ...reply, name, bytes: bytes.length, transport: isStream ? 'TCP' : 'UDP' };
}

async function sendDatagram(packet: Packet, server: string, port: number): Promise<Buffer> {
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

async function sendStream(packet: Packet, server: string, port: number): Promise<Buffer> {
  const socket = await connectAddress(server, port);
  socket.write(streamEncode(packet));
  let said = Buffer.alloc(0);
  for await (const chunk of socket) {
    said = Buffer.concat([said, chunk]);
    if (said.length > 2 && said.length >= 2 + said.readUInt16BE()) return said.subarray(2);
  }
  throw new Error('end of file');
}
