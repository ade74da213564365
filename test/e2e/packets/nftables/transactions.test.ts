import { type NftAction, type NftOperation, type Random, seededRandom } from 'course/kit';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  applyTransaction,
  emptyTable,
  filterChain,
  NftError,
  natChain,
  renderBaseTable,
  renderTransaction,
} from '#nftables';
import * as chainPerDestination from '../../../../grader/answer-keys/proxy/nftables/accepted/chain-per-destination.ts';
import * as diffsTwoTables from '../../../../grader/answer-keys/proxy/nftables/accepted/diffs-two-tables.ts';
import { randomStates } from '../../../../grader/answer-keys/proxy/nftables/random-services.ts';
import { NetnsSandbox } from '../netns-sandbox.ts';
import { hasNftables } from './nft.ts';

/** Input for `nft -f`, and the model's reason to reject it. */
interface Step {
  readonly script: string;
  readonly error: string | null;
}

// So few names that operations often collide. Some are nft keywords.
const ownChains = ['service-a/b', 'accept', 'tcp'];
const maps = ['service-ips', 'map'];

const setup: readonly NftOperation[] = [
  ...ownChains.map((chain) => ({ op: 'add chain', chain }) as const),
  { op: 'add map', map: maps[0]! },
  { op: 'add rule', chain: natChain, rule: { action: { type: 'vmap', map: maps[0]! } } },
];

/**
 * The model rejects what only some kernels do: a reject in the prerouting hook, and a loop that no
 * hook leads to.
 */
const dependsOnKernel = new RegExp(`older kernels|form a loop: (?!${natChain} |${filterChain} )`);

const random = seededRandom(Number(process.env.NFTABLES_SEED ?? 1));
const histories = Array.from({ length: 12 }, () => generateHistory(random, 30));

it.each([
  /the chain \S+ doesn't exist/,
  /the map \S+ doesn't exist/,
  /doesn't have that key/,
  /that key still leads/,
  /element .* still leads to that chain/,
  /rule .* still leads to that chain/,
  /form a loop/,
  /a filter chain/,
])('generates a transaction that fails with %s', (reason) => {
  expect(histories.flat().some(({ error }) => reason.test(error ?? ''))).toBe(true);
});

describe.skipIf(!hasNftables('the comparison of transactions'))(
  'the kernel agrees with the model',
  () => {
    it('on random transactions', async () => {
      for (const steps of histories) await expectKernelToAgree(steps);
    });

    it.each(Object.entries({ chainPerDestination, diffsTwoTables }))(
      'on the syncs of %s',
      (_, { fullSync, partialSync }) => {
        const syncs = randomStates(1, 15).map((state, i, states) =>
          i === 0 ? fullSync(state) : partialSync(states[i - 1]!, state),
        );
        return expectKernelToAgree(applyToModel(syncs));
      },
    );

    it.each([14, 15])('on a path through %i chains with the longest names allowed', (length) => {
      const chains = [natChain, ...Array.from({ length }, (_, i) => `c${i}`.padEnd(254, '/a'))];
      const operations = chains.slice(1).flatMap((chain, i): NftOperation[] => [
        { op: 'add chain', chain },
        { op: 'add rule', chain: chains[i]!, rule: { action: { type: 'goto', chain } } },
      ]);
      return expectKernelToAgree(applyToModel([operations]));
    });
  },
);

async function expectKernelToAgree(steps: readonly Step[]): Promise<void> {
  const sandbox = await NetnsSandbox.open();
  onTestFinished(() => sandbox.close());
  const loadEach = 'for script; do echo "$script" | nft -f - >&2; echo $?; done';
  const scripts = steps.map(({ script }) => script);
  const exitCodes = (await sandbox.run(['sh', '-c', loadEach, 'sh', ...scripts])).split('\n');
  let loaded = '';
  for (const [i, { script, error }] of steps.entries()) {
    const context = `After:\n${loaded}\nLoading:\n${script}\nThe model: ${error ?? 'accepted'}`;
    expect(exitCodes[i], context).toBe(error ? '1' : '0');
    if (!error) loaded += script;
  }
}

/** The transactions share one table, so a rejected one must also have changed nothing. */
function applyToModel(transactions: readonly (readonly NftOperation[])[]): Step[] {
  const steps: Step[] = [{ script: renderBaseTable(), error: null }];
  let table = emptyTable;
  for (const operations of transactions) {
    const script = renderTransaction(operations);
    try {
      table = applyTransaction(table, operations);
      steps.push({ script, error: null });
    } catch (error) {
      if (!(error instanceof NftError)) throw error;
      if (!dependsOnKernel.test(error.message)) steps.push({ script, error: error.message });
    }
  }
  return steps;
}

function generateHistory(random: Random, length: number): Step[] {
  const transactions = Array.from({ length }, () =>
    Array.from({ length: 1 + random.intn(3) }, () => generateOperation(random)),
  );
  return applyToModel([setup, ...transactions]);
}

function generateOperation(random: Random): NftOperation {
  const pick = <const T>(items: readonly T[]): T => items[random.intn(items.length)]!;
  const chain = pick([...ownChains, natChain, filterChain]);
  const target = pick(ownChains);
  const map = pick(maps);
  const key = { ip: '10.96.0.1', protocol: pick(['tcp', 'udp']), port: 80 };
  const action = pick<NftAction>([
    { type: 'goto', chain: target },
    { type: 'vmap', map },
    { type: 'dnat', mod: pick([1, 2, 3]), to: { 0: '10.244.0.1:80', 1: '10.244.0.2:81' } },
    { type: pick(['reject', 'drop']) },
  ]);
  return pick<NftOperation>([
    { op: 'add chain', chain },
    { op: pick(['flush chain', 'delete chain']), chain },
    { op: 'add rule', chain, rule: { match: key, action } },
    { op: 'add rule', chain, rule: { match: { protocol: pick(['tcp', 'sctp']) }, action } },
    { op: pick(['add map', 'flush map']), map },
    { op: 'add element', map, key, goto: target },
    { op: 'delete element', map, key },
  ]);
}
