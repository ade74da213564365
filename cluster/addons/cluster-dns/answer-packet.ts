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

/** Asks the cluster for a name. */
export type AskName = (question: ClusterDnsQuery) => Promise<ClusterDnsResponse>;

/** How long a client can remember an answer. As CoreDNS, because Pods come and go. */
const ttl = 5;
/** What a client can take over UDP if it does not say more, and what is sent there at most. */
const [usualBytes, mostBytes] = [512, 4096];

/** By RFC 1035, 4.1.1. */
const codes = { NOERROR: 0, FORMERR: 1, SERVFAIL: 2, NXDOMAIN: 3, NOTIMP: 4, REFUSED: 5 } as const;
type Status = keyof typeof codes;

/** An answer without records says how long that holds. */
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

/** Answers a packet. Undefined for what is no question, so that two servers never talk to each other. Never rejects. */
export async function answerPacket(
  packet: Buffer,
  ask: AskName,
  over: 'udp' | 'tcp',
): Promise<Buffer | undefined> {
  const isQuestion = packet.length >= 12 && packet[2]! < 128;
  if (!isQuestion) return undefined;
  const opcode = (packet[2]! >> 3) & 15;
  if (opcode !== 0) return refuse(packet, 'NOTIMP');
  const asked = read(packet);
  if (!asked) return refuse(packet, 'FORMERR');
  const opt = asked.additionals?.find((each): each is OptAnswer => each.type === 'OPT');
  const room = Math.min(mostBytes, Math.max(usualBytes, opt?.udpPayloadSize ?? 0));
  try {
    const reply = await findReply(asked, ask);
    const whole = write(asked, reply, opt);
    if (over === 'tcp' || whole.length <= room) return whole;
    return write(asked, { status: reply.status, isCut: true }, opt);
  } catch {
    // The learner's part has thrown, or gives what is no record.
    return refuse(packet, 'SERVFAIL');
  }
}

/** Undefined if it is broken, or not one question, or one that could not go back as it came: a label can contain a dot. */
function read(packet: Buffer): DecodedPacket | undefined {
  try {
    const asked = decode(packet);
    if (asked.questions?.length !== 1) return undefined;
    const again = encode({ questions: asked.questions });
    return packet.subarray(12, again.length).equals(again.subarray(12)) ? asked : undefined;
  } catch {
    return undefined;
  }
}

interface Reply extends Partial<Omit<ClusterDnsResponse, 'status'>> {
  readonly status: Status;
  /** There is more, for those who ask over TCP. */
  readonly isCut?: boolean;
}

async function findReply(asked: DecodedPacket, ask: AskName): Promise<Reply> {
  const { name, type, class: kind } = asked.questions![0]!;
  if (kind !== 'IN' || type === 'AXFR' || type === 'IXFR') return { status: 'REFUSED' };
  return ask({ name, type });
}

/** The question goes back as it came, capital letters included: clients compare. */
function write(asked: DecodedPacket, reply: Reply, opt: OptAnswer | undefined): Buffer {
  const { status, answers = [], additionals = [], isCut = false } = reply;
  const isKnown = status === 'NOERROR' || status === 'NXDOMAIN';
  const flags =
    ((asked.flags ?? 0) & RECURSION_DESIRED) |
    (isKnown ? AUTHORITATIVE_ANSWER : 0) |
    (isCut ? TRUNCATED_RESPONSE : 0) |
    codes[status];
  const ours = { type: 'OPT', name: '.', udpPayloadSize: mostBytes, flags: 0, options: [] };
  return encode({
    type: 'response',
    id: asked.id,
    flags,
    questions: asked.questions as Question[],
    answers: shuffle(answers).map(toAnswer),
    authorities: isKnown && answers.length === 0 && !isCut ? [authority] : [],
    additionals: [...additionals.map(toAnswer), ...(opt ? [ours as unknown as OptAnswer] : [])],
  });
}

function toAnswer(record: NamedRecord): Answer {
  const own = { name: record.name, ttl };
  if (record.type !== 'SRV') return { ...own, type: record.type, data: record.data };
  return { ...own, type: 'SRV', data: { priority: 0, weight: 100, ...record.data } };
}

/** Clients take the first address, and each Pod shall have its share. Aliases stay in front. */
function shuffle(records: readonly NamedRecord[]): NamedRecord[] {
  return records
    .map((record) => ({ record, place: record.type === 'CNAME' ? -1 : Math.random() }))
    .sort((a, b) => a.place - b.place)
    .map(({ record }) => record);
}

/** Only the head of the packet, with its id, its opcode and what went wrong. */
function refuse(packet: Buffer, status: Status): Buffer {
  const head = Buffer.alloc(12);
  packet.copy(head, 0, 0, 4);
  head[2] = 128 | (packet[2]! & 0b0111_1001);
  head[3] = codes[status];
  return head;
}
