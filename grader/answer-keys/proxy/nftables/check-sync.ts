import { type ProxiedPort, type ProxyState, proxiedPorts } from 'course/kit';
import { fullSync, partialSync } from '#exercise/proxy/nftables';
import { emptyTable, type NftTable, renderKey, renderRule } from '#nftables';
import { BrokenRule } from './broken-rule.ts';
import { checkPackets } from './check-packets.ts';
import { type Loaded, load } from './load.ts';
import { listProbes } from './random-services.ts';
import { portsSection, type Section } from './report.ts';

/** One partial sync. */
export interface Update extends Loaded {
  readonly oldTable: NftTable;
  readonly unchanged: readonly ProxiedPort[];
}

/** Requires `fullSync` to build a table that serves the state, and returns that table. */
export function checkFullSync(state: ProxyState): NftTable {
  const ports = proxiedPorts(state);
  const loaded = load(emptyTable, [portsSection('fullSync(state), with these ports:', ports)], () =>
    fullSync(state),
  );
  checkPackets({ ...loaded, ports }, listProbes(state), {
    dnat: 3,
    untouched: 4,
    cost: 5,
    reject: 6,
  });
  return loaded.table;
}

/** Takes one table through the states with `partialSync`, and checks it after each update. */
export function checkPartialSyncs(
  states: readonly ProxyState[],
  checkMore?: (update: Update) => void,
): void {
  const fresh = states.map(checkFullSync);
  let table = fresh[0]!;
  let skipped: readonly Section[] = [];
  for (let i = 1; i < states.length; i++) {
    const update = checkUpdate(table, states[i - 1]!, states[i]!, skipped);
    // A skipped update can go unnoticed until the next one fails, so that failure shows both.
    skipped = update.operations.length === 0 ? update.sections : [];
    table = update.table;
    checkLeftovers(table, fresh[i]!);
    checkMore?.(update);
  }
}

function checkUpdate(
  oldTable: NftTable,
  before: ProxyState,
  after: ProxyState,
  earlier: readonly Section[],
): Update {
  const [oldPorts, ports] = [proxiedPorts(before), proxiedPorts(after)];
  const added = subtract(ports, oldPorts);
  const move = describeMove(oldPorts, ports);
  const input = [
    ...earlier,
    ...move,
    portsSection(
      `${move.length > 0 ? '' : 'partialSync(before, after). '}The ports that differ, in before:`,
      subtract(oldPorts, ports),
    ),
    portsSection('And in after:', added),
  ];
  const loaded = load(oldTable, input, () => partialSync(before, after));
  checkPackets({ ...loaded, ports }, listProbes(after, before), {
    dnat: 8,
    untouched: 8,
    cost: 5,
    reject: 8,
  });
  return { ...loaded, oldTable, unchanged: subtract(ports, added) };
}

/** Describes the first destination that moves to another port, if there is one. */
function describeMove(oldPorts: readonly ProxiedPort[], ports: readonly ProxiedPort[]): Section[] {
  const owners = new Map(
    oldPorts.flatMap(({ name, destinations }) =>
      destinations.map((each) => [renderKey(each), name]),
    ),
  );
  for (const { name, destinations } of ports)
    for (const key of destinations.map(renderKey))
      if ((owners.get(key) ?? name) !== name)
        return [
          [
            'partialSync(before, after), where:',
            () => [`${key} moves from ${owners.get(key)} to ${name}`],
          ],
        ];
  return [];
}

function checkLeftovers(table: NftTable, fresh: NftTable): void {
  const needed = listContents(fresh);
  for (const [kind, items] of Object.entries(listContents(table))) {
    const expected = needed[kind]!;
    if (items.length <= expected.length) continue;
    const extra =
      subtract(items, expected)[0] ??
      `a second copy of ${items.find((item, i) => items.indexOf(item) < i)}`;
    throw new BrokenRule(
      `Rule 10: The table has more ${kind} (${items.length}) than a full sync would give it (${expected.length}), such as ${extra}.`,
    );
  }
}

function listContents({ chains, maps }: NftTable): Record<string, string[]> {
  return {
    elements: [...maps].flatMap(([map, elements]) =>
      [...elements.keys()].map((key) => `${key} in ${map}`),
    ),
    chains: [...chains.keys()],
    'nftables rules': [...chains].flatMap(([chain, rules]) =>
      rules.map((rule) => `"${renderRule(rule)}" in ${chain}`),
    ),
  };
}

function subtract<T>(items: readonly T[], others: readonly T[]): T[] {
  const known = new Set(others.map((each) => JSON.stringify(each)));
  return items.filter((each) => !known.has(JSON.stringify(each)));
}
