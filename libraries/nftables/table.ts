import type { NftRule } from 'course/kit';

/** The contents of the proxy's table, apart from its base chains. */
export interface NftTable {
  readonly chains: ReadonlyMap<string, readonly NftRule[]>;
  /** Each verdict map leads from a key, as `renderKey` writes it, to a chain. */
  readonly maps: ReadonlyMap<string, ReadonlyMap<string, string>>;
}

/** The chain that every new connection enters first, from the nat hooks. */
export const natChain = 'services';

/** The chain that it enters next, from the filter hooks, with its translated destination. */
export const filterChain = 'service-endpoints-check';

/** The table that a full sync starts from. `renderBaseTable` creates it in the kernel. */
export const emptyTable: NftTable = {
  chains: new Map([
    [natChain, []],
    [filterChain, []],
  ]),
  maps: new Map(),
};
