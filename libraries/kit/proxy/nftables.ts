import type { Destination } from './proxied-port.ts';

/**
 * One command for the proxy's nftables table. A transaction is a list of them, which the kernel applies in order, and
 * either completely or not at all. Modeled on sigs.k8s.io/knftables.
 */
export type NftOperation =
  | { readonly op: 'add chain' | 'flush chain' | 'delete chain'; readonly chain: string }
  | { readonly op: 'add rule'; readonly chain: string; readonly rule: NftRule }
  | { readonly op: 'add map' | 'flush map'; readonly map: string }
  | {
      readonly op: 'add element';
      readonly map: string;
      readonly key: Destination;
      readonly goto: string;
    }
  | { readonly op: 'delete element'; readonly map: string; readonly key: Destination };

/** Acts on packets whose destination has all the fields in `match`. Other packets continue to the next rule. */
export interface NftRule {
  readonly match?: Partial<Destination>;
  readonly action: NftAction;
}

/** What an nftables rule does with a matching packet. */
export type NftAction =
  /** Continues in another chain, and doesn't come back. */
  | { readonly type: 'goto'; readonly chain: string }
  /** Goes to the chain that a verdict map has for the packet's destination, if any. */
  | { readonly type: 'vmap'; readonly map: string }
  /**
   * Draws a number from 0 to `mod - 1`, and sends the packet to the `ip:port` that `to` has for it, if any. The rule must
   * match a protocol.
   */
  | { readonly type: 'dnat'; readonly mod: number; readonly to: Readonly<Record<number, string>> }
  /** Both discard the packet, but `reject` also tells the client. */
  | { readonly type: 'reject' | 'drop' };
