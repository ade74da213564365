// `#nftables`: validates and renders the transactions of `proxy/nftables`, and models what the
// kernel does with them.

export { applyTransaction } from './apply.ts';
export { NftError } from './nft-error.ts';
export {
  renderBaseTable,
  renderKey,
  renderOperation,
  renderRule,
  renderTransaction,
} from './render.ts';
export { emptyTable, filterChain, type NftTable, natChain } from './table.ts';
export { formatStep, type NftOutcome, type NftStep, traceDestination } from './trace.ts';
export { validateTransaction } from './validate.ts';
