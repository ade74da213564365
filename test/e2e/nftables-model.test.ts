// Checks that the model and the kernel accept the same transactions. nft only ever runs in a new
// network namespace.
import { spawnSync } from 'node:child_process';
import { type NftAction, type NftOperation, type Random, seededRandom } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  applyTransaction,
  emptyTable,
  filterChain,
  NftError,
  natChain,
  renderBaseTable,
  renderTransaction,
} from '#nftables';
import * as reference from '#reference/proxy/nftables';
import * as chainPerDestination from '../../grader/answer-keys/proxy/nftables/accepted/chain-per-destination.ts';
import * as diffsTwoTables from '../../grader/answer-keys/proxy/nftables/accepted/diffs-two-tables.ts';
import { randomStates } from '../../grader/answer-keys/proxy/nftables/random-services.ts';

interface Case {
  readonly operations: readonly NftOperation[];
  readonly loads: boolean;
}

const isSupported = runNft([renderBaseTable()])[0] === 'ok';
if (!isSupported)
  console.error('\n*** SKIPPED: checking the nftables model needs nft and user namespaces ***\n');

describe.skipIf(!isSupported)('the kernel agrees with the nftables model', () => {
  it.each(Object.entries({ reference, chainPerDestination, diffsTwoTables }))(
    'on the syncs of %s',
    (_, { fullSync, partialSync }) => {
      const states = randomStates(1, 15);
      const syncs = states.map((state, i) =>
        i === 0 ? fullSync(state) : partialSync(states[i - 1]!, state),
      );
      compare(syncs.map((operations) => ({ operations, loads: true })));
    },
  );

  it.each([1, 2, 3])('on random transactions with seed %i', (seed) => {
    compare(randomCases(seededRandom(seed), 80));
  });

  it.each([14, 15])('on a path through %i more chains', (length) => {
    const chains = [natChain, ...Array.from({ length }, (_, i) => `c${i}`)];
    const operations = chains.slice(1).flatMap((chain, i): NftOperation[] => [
      { op: 'add chain', chain },
      { op: 'add rule', chain: chains[i]!, rule: { action: { type: 'goto', chain } } },
    ]);
    compare([{ operations, loads: !findError(operations) }]);
  });
});

function compare(cases: readonly Case[]): void {
  const texts = cases.map(({ operations }) => renderTransaction(operations));
  const results = runNft([renderBaseTable(), ...texts]).slice(1);
  for (const [i, { loads }] of cases.entries())
    expect(results[i], `Transaction ${i}:\n${texts[i]}`).toMatch(loads ? /^ok$/ : /Error/);
}

/** Loads the texts one after another, and returns `ok` or the error for each. */
function runNft(texts: readonly string[]): string[] {
  const script = 'for text; do printf %s "$text" | nft -f - 2>&1 && printf ok; printf "\\0"; done';
  const env = { PATH: `${process.env.PATH}:/usr/sbin:/sbin` };
  const { stdout } = spawnSync('unshare', ['-rn', 'sh', '-c', script, 'sh', ...texts], {
    encoding: 'utf8',
    env,
  });
  return stdout?.split('\0') ?? [];
}

function findError(operations: readonly NftOperation[]): NftError | undefined {
  try {
    applyTransaction(emptyTable, operations);
    return undefined;
  } catch (error) {
    if (error instanceof NftError) return error;
    throw error;
  }
}

/** Every fourth transaction ends in an operation that fails. */
function randomCases(random: Random, count: number): Case[] {
  const applied: NftOperation[] = [];
  return Array.from({ length: count }, (_, i) => {
    const loads = i % 4 < 3;
    const operations: NftOperation[] = [];
    while (operations.length < 6) {
      const next = randomOperation(random);
      const error = findError([...applied, ...operations, next]);
      const mustFail = !loads && operations.length === 5;
      // Errors without a cause are about the whole table, where the model is stricter on purpose.
      if (mustFail ? error?.cause : !error) operations.push(next);
    }
    if (loads) applied.push(...operations);
    return { operations, loads };
  });
}

function randomOperation(random: Random): NftOperation {
  const pick = <const T>(items: readonly T[]): T => items[random.intn(items.length)]!;
  const chains = [natChain, filterChain, 'reject', 'reject_', 'nat-output', 'a/'.repeat(127)];
  const [chain, goto, map] = [pick(chains), pick(chains), pick(['service-ips', 'map'])];
  const key = { ip: '10.96.0.20', protocol: pick(['tcp', 'udp', 'sctp']), port: 80 };
  const action = pick<NftAction>([
    { type: 'goto', chain: goto },
    { type: 'vmap', map },
    { type: pick(['reject', 'drop']) },
  ]);
  const dnat: NftAction = {
    type: 'dnat',
    mod: pick([1, 3]),
    to: { 0: '10.244.0.5:80', 2: '10.244.0.6:81' },
  };
  return pick<NftOperation>([
    { op: pick(['add chain', 'delete chain']), chain },
    { op: pick(['add chain', 'flush chain', 'delete chain']), chain },
    { op: 'add rule', chain, rule: { match: pick([{}, key, { port: 80 }]), action } },
    {
      op: 'add rule',
      chain,
      rule: { match: pick([key, { protocol: key.protocol }]), action: dnat },
    },
    { op: pick(['add map', 'flush map']), map },
    { op: 'add element', map, key, goto },
    { op: 'delete element', map, key },
  ]);
}
