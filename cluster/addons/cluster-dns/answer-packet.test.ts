import { type Answer, decode, encode, type Packet } from 'dns-packet';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { answerPacket, type ResolveName } from './answer-packet.ts';

const name = 'Web.shop.svc.cluster.local';
const manyAddresses = Array.from({ length: 100 }, (_, i) => `10.244.1.${i}`);

/**
 * A fake resolver. `A` returns one address (100 for names that start with "big"), `AAAA` returns
 * none, and `TXT` throws.
 */
const resolveName: ResolveName = async ({ name, type }) => {
  if (type === 'TXT') throw new Error('a part of the cluster failed');
  const addresses = type === 'AAAA' ? [] : name.startsWith('big') ? manyAddresses : ['10.96.0.7'];
  const answers = addresses.map((data) => ({ name, type: 'A' as const, data }));
  return { status: 'NOERROR', answers, additionals: [] };
};

function createQuery(
  overrides: Partial<Packet> = {},
  queryName = name,
  type = 'A' as 'A' | 'AAAA' | 'TXT',
) {
  return encode({
    type: 'query',
    id: 7,
    flags: 256,
    questions: [{ name: queryName, type }],
    ...overrides,
  });
}

async function exchange(packet: Buffer, transport: 'udp' | 'tcp' = 'udp') {
  const answer = (await answerPacket(packet, resolveName, transport))!;
  const { rcode, ...decoded } = decode(answer) as ReturnType<typeof decode> & { rcode: string };
  return { ...decoded, rcode, size: answer.length };
}

const opt = (udpPayloadSize: number) => ({
  additionals: [{ type: 'OPT', name: '.', udpPayloadSize, flags: 0 } as unknown as Answer],
});

it('answers a query and echoes its question unchanged', async () => {
  const { id, questions, answers, flag_aa, flag_rd } = await exchange(createQuery());
  expect({ id, flag_aa, flag_rd }).toEqual({ id: 7, flag_aa: true, flag_rd: true });
  expect(questions).toMatchObject([{ name, type: 'A' }]);
  expect(answers).toMatchObject([{ name, type: 'A', ttl: 5, data: '10.96.0.7' }]);
});

it('adds an SOA record to an empty answer', async () => {
  const { rcode, answers, authorities } = await exchange(createQuery({}, name, 'AAAA'));
  expect({ rcode, answers }).toEqual({ rcode: 'NOERROR', answers: [] });
  expect(authorities).toMatchObject([{ type: 'SOA', name: 'cluster.local' }]);
});

it("truncates a response that exceeds the client's UDP limit, but not over TCP", async () => {
  const packet = createQuery({}, 'big');
  expect(await exchange(packet)).toMatchObject({ flag_tc: true, answers: [] });
  expect(await exchange(packet, 'tcp')).toMatchObject({ flag_tc: false });
  expect((await exchange(packet, 'tcp')).answers).toHaveLength(100);
  expect(await exchange(createQuery(opt(1232), 'big'))).toMatchObject({ flag_tc: true });
  const full = await exchange(createQuery(opt(4096), 'big'));
  expect(full.answers).toHaveLength(100);
  expect(full.additionals).toMatchObject([{ type: 'OPT' }]);
});

it('responds with SERVFAIL when the resolver throws', async () => {
  expect(await exchange(createQuery({}, name, 'TXT'))).toMatchObject({ id: 7, rcode: 'SERVFAIL' });
});

it('responds to unsupported requests with the matching error code', async () => {
  const update = createQuery();
  update[2] = 5 << 3;
  expect(await exchange(update)).toMatchObject({ id: 7, rcode: 'NOTIMP' });
  const chaos = createQuery({ questions: [{ name, type: 'A', class: 'CH' }] });
  expect(await exchange(chaos)).toMatchObject({ id: 7, rcode: 'REFUSED' });
  const two = [name, 'other'].map((each) => ({ name: each, type: 'A' as const }));
  expect(await exchange(createQuery({ questions: two }))).toMatchObject({
    id: 7,
    rcode: 'FORMERR',
  });
});

it('ignores responses and packets that are too short', async () => {
  expect(await answerPacket(createQuery({ type: 'response' }), resolveName, 'udp')).toBeUndefined();
  expect(await answerPacket(Buffer.from('short'), resolveName, 'udp')).toBeUndefined();
});

it('responds to a malformed packet with an error or not at all', async () => {
  expect(await exchange(createQuery().subarray(0, 20))).toMatchObject({ id: 7, rcode: 'FORMERR' });
  const withDot = createQuery();
  // Overwrite the last character of the first label.
  withDot[15] = '.'.charCodeAt(0);
  expect(await exchange(withDot)).toMatchObject({ id: 7, rcode: 'FORMERR' });
  const change = fc.tuple(fc.nat(createQuery().length - 1), fc.nat(255));
  const property = fc.property(fc.array(change, { maxLength: 5 }), async (changes) => {
    const packet = createQuery();
    for (const [offset, byte] of changes) packet[offset] = byte;
    const answer = await answerPacket(packet, resolveName, 'udp');
    if (answer) expect(decode(answer).id).toBe(packet.readUInt16BE());
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});

it('divides the weight among SRV records', async () => {
  const answers = ['a', 'b', 'c'].map((target) => ({
    name,
    type: 'SRV' as const,
    data: { port: 80, target },
  }));
  const resolve: ResolveName = async () => ({ status: 'NOERROR', answers, additionals: [] });
  const response = decode((await answerPacket(createQuery(), resolve, 'udp'))!);
  expect(response.answers).toMatchObject(answers.map(() => ({ data: { weight: 33 } })));
});
