// The parsed form of `iptables-restore` input: tables contain chains, and chains contain rules.

export type IptablesTableName = 'nat' | 'filter';

/** Both tables, each with its chains keyed by name. The built-in chains are always present. */
export type IptablesRules = Readonly<Record<IptablesTableName, ReadonlyMap<string, IptablesChain>>>;

export interface IptablesChain {
  /** The verdict at the end of a built-in chain. A user-defined chain returns to its caller instead. */
  readonly policy?: 'ACCEPT' | 'DROP';
  readonly rules: readonly IptablesRule[];
}

export interface IptablesRule {
  /** The rule's line number, starting at 1. */
  readonly line: number;
  /** The rule as written, including `-A CHAIN`. */
  readonly text: string;
  /** All must match. */
  readonly matches: readonly IptablesMatch[];
  /** If absent, the rule only counts packets. */
  readonly target?: IptablesTarget;
}

/** A condition. `text` is how it was written, and `not` negates it. */
export type IptablesMatch = { readonly text: string; readonly not: boolean } & IptablesCondition;

export type IptablesCondition =
  | { readonly kind: 'source' | 'destination'; readonly network: string }
  | { readonly kind: 'protocol'; readonly protocol: string }
  | { readonly kind: 'port'; readonly port: number }
  /** Matches the node's own addresses. */
  | { readonly kind: 'source-local' | 'destination-local' }
  | { readonly kind: 'mark'; readonly value: number; readonly mask: number }
  | { readonly kind: 'state'; readonly states: readonly string[] }
  | { readonly kind: 'random'; readonly probability: number }
  /** Matches if the source was added to this list less than `seconds` ago. */
  | { readonly kind: 'recent'; readonly list: string; readonly seconds: number }
  /** Always matches, and adds the source to the list. */
  | { readonly kind: 'remember'; readonly list: string };

export type IptablesTarget =
  | { readonly kind: 'ACCEPT' | 'DROP' | 'REJECT' | 'RETURN' | 'MASQUERADE' }
  /** Clears the bits in `mask`, then flips the bits in `value`. */
  | { readonly kind: 'MARK'; readonly value: number; readonly mask: number }
  /** If `port` is absent, the packet keeps its port. */
  | { readonly kind: 'DNAT'; readonly address: string; readonly port?: number }
  | { readonly kind: 'jump'; readonly chain: string };
