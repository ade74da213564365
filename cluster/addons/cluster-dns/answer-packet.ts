import {
  type Answer,
  AUTHORITATIVE_ANSWER,
  type DecodedPacket,
  decode,
  encode,
  type OptAnswer,
  type Question,
  RECURSION_DESIRED,
  TRUNCATED_RESPONSE,
} from 'dns-packet';
import type {
  ClusterDnsQuery,
  ClusterDnsResponse,
  NamedRecord,
} from '../../kubernetes/components/cluster-dns/query.ts';

/** Resolves a name through the cluster's DNS component. */
export type ResolveName = (question: ClusterDnsQuery) => Promise<ClusterDnsResponse>;

/**
 * How long clients may cache an answer, in seconds. It's short, as in CoreDNS, because Pods come
 * and go.
 */
const ttl = 5;
// The UDP size limit for clients that don't advertise a larger one, and the most we ever send over
// UDP.
const defaultUdpBytes = 512;
const maxUdpBytes = 4096;

/** Response codes from RFC 1035, section 4.1.1. */
const responseCodes = {
  NOERROR: 0,
  FORMERR: 1,
  SERVFAIL: 2,
  NXDOMAIN: 3,
  NOTIMP: 4,
  REFUSED: 5,
} as const;
type Status = keyof typeof responseCodes;

/** The SOA record that tells clients how long to cache an empty answer. */
const authority: Answer = {
  type: 'SOA',
  name: 'cluster.local',
  ttl,
  data: {
    mname: 'ns.dns.cluster.local',
    rname: 'hostmaster.cluster.local',
    serial: 1,
    refresh: 7200,
    retry: 1800,
    expire: 86_400,
    minimum: ttl,
  },
};

/**
 * Returns the response to a DNS packet. Returns undefined if it isn't a query, so that two servers
 * can't keep responding to each other. Never rejects.
 * The header is 12 bytes long. From the highest bit, byte 2 holds the response flag (128), a 4-bit
 * opcode, and the AA, TC and RD flags. Byte 3 ends with the response code.
 */
export async function answerPacket(
  packet: Buffer,
  resolveName: ResolveName,
  transport: 'udp' | 'tcp',
): Promise<Buffer | undefined> {
  const isQuery = packet.length >= 12 && packet[2]! < 128;
  if (!isQuery) return undefined;
  const opcode = (packet[2]! >> 3) & 15;
  if (opcode !== 0) return errorResponse(packet, 'NOTIMP');
  const query = decodeQuery(packet);
  if (!query) return errorResponse(packet, 'FORMERR');
  const opt = query.additionals?.find((each): each is OptAnswer => each.type === 'OPT');
  const maxBytes = Math.min(maxUdpBytes, Math.max(defaultUdpBytes, opt?.udpPayloadSize ?? 0));
  try {
    const reply = await findReply(query, resolveName);
    const response = encodeResponse(query, reply, opt);
    if (transport === 'tcp' || response.length <= maxBytes) return response;
    return encodeResponse(query, { status: reply.status, isTruncated: true }, opt);
  } catch {
    // The learner's code threw or returned an invalid record.
    return errorResponse(packet, 'SERVFAIL');
  }
}

/**
 * Decodes a query. Returns undefined if it's malformed, doesn't have exactly one question, or can't
 * be echoed back unchanged because a label contains a dot.
 */
function decodeQuery(packet: Buffer): DecodedPacket | undefined {
  try {
    const query = decode(packet);
    if (query.questions?.length !== 1) return undefined;
    const reencoded = encode({ questions: query.questions });
    return packet.subarray(12, reencoded.length).equals(reencoded.subarray(12)) ? query : undefined;
  } catch {
    return undefined;
  }
}

interface Reply extends Partial<Omit<ClusterDnsResponse, 'status'>> {
  readonly status: Status;
  /** Tells the client to retry over TCP for the full response. */
  readonly isTruncated?: boolean;
}

async function findReply(query: DecodedPacket, resolveName: ResolveName): Promise<Reply> {
  const { name, type, class: queryClass } = query.questions![0]!;
  if (queryClass !== 'IN' || type === 'AXFR' || type === 'IXFR') return { status: 'REFUSED' };
  return resolveName({ name, type });
}

/**
 * Encodes a response. The question is echoed exactly, including its case, because clients compare
 * it.
 */
function encodeResponse(query: DecodedPacket, reply: Reply, opt: OptAnswer | undefined): Buffer {
  const { status, answers = [], additionals = [], isTruncated = false } = reply;
  const isAuthoritative = status === 'NOERROR' || status === 'NXDOMAIN';
  const flags =
    ((query.flags ?? 0) & RECURSION_DESIRED) |
    (isAuthoritative ? AUTHORITATIVE_ANSWER : 0) |
    (isTruncated ? TRUNCATED_RESPONSE : 0) |
    responseCodes[status];
  const serverOpt = { type: 'OPT', name: '.', udpPayloadSize: maxUdpBytes, flags: 0, options: [] };
  return encode({
    type: 'response',
    id: query.id,
    flags,
    questions: query.questions as Question[],
    answers: shuffle(answers).map(toAnswer),
    authorities: isAuthoritative && answers.length === 0 && !isTruncated ? [authority] : [],
    additionals: [
      ...additionals.map(toAnswer),
      ...(opt ? [serverOpt as unknown as OptAnswer] : []),
    ],
  });
}

function toAnswer(record: NamedRecord, _: number, all: readonly NamedRecord[]): Answer {
  const base = { name: record.name, ttl };
  if (record.type !== 'SRV') return { ...base, type: record.type, data: record.data };
  // Like CoreDNS, divide a total weight of 100 among the records.
  const weight = Math.max(1, Math.floor(100 / all.length));
  return { ...base, type: 'SRV', data: { priority: 0, weight, ...record.data } };
}

/**
 * Shuffles the records to spread load across Pods, since clients use the first address. CNAMEs stay
 * first.
 */
function shuffle(records: readonly NamedRecord[]): NamedRecord[] {
  return records
    .map((record) => ({ record, sortKey: record.type === 'CNAME' ? -1 : Math.random() }))
    .sort((a, b) => a.sortKey - b.sortKey)
    .map(({ record }) => record);
}

/**
 * Returns a header-only response with an error code. It keeps the query's id, opcode and RD flag.
 */
function errorResponse(packet: Buffer, status: Status): Buffer {
  const header = Buffer.alloc(12);
  packet.copy(header, 0, 0, 4);
  header[2] = 128 | (packet[2]! & 0b0111_1001);
  header[3] = responseCodes[status];
  return header;
}
