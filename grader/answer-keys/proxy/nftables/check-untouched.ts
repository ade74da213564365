import type { NftOperation, ProxiedPort } from 'course/kit';
import { type NftTable, renderKey, renderOperation, traceDestination } from '#nftables';
import { BrokenRule } from './broken-rule.ts';
import type { Update } from './check-sync.ts';

/**
 * Requires an update to leave unchanged ports alone. A chain belongs to a port if no other unchanged
 * port's packets pass through it. To tell shared chains apart, this needs at least two unchanged
 * ports with endpoints, and two without.
 */
export function checkUntouched({ oldTable, operations, unchanged }: Update): void {
  const visited = unchanged.map((port) => listVisitedChains(oldTable, port));
  for (const operation of operations) {
    const affected = unchanged.filter((port, i) =>
      'chain' in operation
        ? visited[i]!.has(operation.chain)
        : touchesElement(oldTable, operation, port),
    );
    const isSharedChain = 'chain' in operation && affected.length > 1;
    if (affected[0] && !isSharedChain)
      throw new BrokenRule(
        `Rule 12: "${renderOperation(operation)}" touches ${affected[0].name}, which hasn't changed.`,
      );
  }
}

function listVisitedChains(table: NftTable, { destinations }: ProxiedPort): Set<string> {
  const outcomes = destinations.flatMap((each) => traceDestination(table, each));
  return new Set(outcomes.flatMap(({ path }) => path.map(({ chain }) => chain)));
}

function touchesElement(
  table: NftTable,
  operation: NftOperation,
  { destinations }: ProxiedPort,
): boolean {
  const keys = destinations.map(renderKey);
  if ('key' in operation) return keys.includes(renderKey(operation.key));
  return (
    operation.op === 'flush map' && keys.some((key) => table.maps.get(operation.map)?.has(key))
  );
}
