import { NftError } from './nft-error.ts';
import { filterChain, type NftTable, natChain } from './table.ts';

/** The kernel's NFT_JUMP_STACK_SIZE, minus one for the base chain. */
const maxDepth = 15;

/** Throws an NftError for a loop, or an action that its hook doesn't allow, even if no packet would get there. */
export function checkChains(table: NftTable): void {
  checkDepth(table);
  const findAction = (start: string, type: string): string | undefined =>
    [...listReachable(table, start)].find((chain) =>
      table.chains.get(chain)!.some(({ action }) => action.type === type),
    );
  const rejecting = findAction(natChain, 'reject');
  if (rejecting)
    throw new NftError(
      `The reject in ${rejecting} can be reached from ${natChain}. That chain runs in the prerouting hook, where older kernels can't reject. Reject from ${filterChain} instead.`,
    );
  const translating = findAction(filterChain, 'dnat');
  if (translating)
    throw new NftError(
      `The dnat in ${translating} can be reached from ${filterChain}. That's a filter chain, so it can't rewrite addresses. Only the chain ${natChain} may lead to a dnat.`,
    );
}

function listReachable(table: NftTable, start: string): Set<string> {
  const reached = new Set([start]);
  for (const chain of reached) {
    for (const target of listTargets(table, chain)) reached.add(target);
  }
  return reached;
}

function checkDepth(table: NftTable): void {
  const deepestVisit = new Map<string, number>();
  const visit = (chain: string, above: readonly string[]): void => {
    const path = [...above, chain];
    if (above.includes(chain))
      throw new NftError(`These chains form a loop: ${path.join(' -> ')}.`);
    if (path.length > maxDepth)
      throw new NftError(
        `The path from ${path[0]} to ${chain} is more than ${maxDepth} chains long.`,
      );
    if ((deepestVisit.get(chain) ?? 0) >= path.length) return;
    deepestVisit.set(chain, path.length);
    for (const target of listTargets(table, chain)) visit(target, path);
  };
  for (const chain of table.chains.keys()) visit(chain, []);
}

function listTargets({ chains, maps }: NftTable, chain: string): string[] {
  const actions = chains.get(chain)!.map(({ action }) => action);
  const usedMaps = new Set(actions.flatMap((action) => (action.type === 'vmap' ? action.map : [])));
  return [
    ...actions.flatMap((action) => (action.type === 'goto' ? action.chain : [])),
    ...[...usedMaps].flatMap((map) => [...maps.get(map)!.values()]),
  ];
}
