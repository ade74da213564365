import type { ClusterParts } from '../../parts.ts';
import { findPointers, type PointerListers, reversedAddress } from './find-pointers.ts';
import type { NamedRecord, NameQuestion, NameReply } from './question.ts';

type Server = InstanceType<ClusterParts['addons/cluster-dns']['ClusterDns']>;

/** So many aliases can follow each other. */
const mostAliases = 8;

/** Asks the name server, and again for what a client would ask next: the name behind an alias, the addresses behind a port. */
export function answerName(
  server: Server,
  listers: PointerListers,
  { name, type }: NameQuestion,
): NameReply {
  const address = reversedAddress(name);
  if (address) return answerAddress(listers, name, address, type);
  const { status, records } = followAliases(server, name, type);
  const targets = records.flatMap((record) => (record.type === 'SRV' ? [record.data.target] : []));
  const additionals = [...new Set(targets)].flatMap((target) =>
    ['A', 'AAAA'].flatMap((each) => ask(server, target, each).records),
  );
  return { status, answers: records, additionals };
}

function ask(server: Server, name: string, type: string) {
  const { status, records } = server.answer(name, type);
  return { status, records: records.map((record): NamedRecord => ({ name, ...record })) };
}

/** An alias that leads out of the cluster is the end: the client must ask somebody else. */
function followAliases(server: Server, name: string, type: string) {
  const first = ask(server, name, type);
  const records = [...first.records];
  for (let count = 0; count < mostAliases; count++) {
    const last = records.at(-1);
    if (type === 'CNAME' || last?.type !== 'CNAME') break;
    const next = ask(server, last.data.replace(/\.$/, ''), type);
    if (next.records.length === 0) break;
    records.push(...next.records);
  }
  return { status: first.status, records };
}

/** Only the cluster's own addresses are known here; all of them begin with 127. */
function answerAddress(
  listers: PointerListers,
  name: string,
  address: string,
  type: string,
): NameReply {
  const names = findPointers(listers, address);
  const unknown = address.startsWith('127.') ? 'NXDOMAIN' : 'REFUSED';
  const answers = names.map((data): NamedRecord => ({ name, type: 'PTR', data }));
  return {
    status: names.length > 0 ? 'NOERROR' : unknown,
    answers: type === 'PTR' ? answers : [],
    additionals: [],
  };
}
