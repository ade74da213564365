export const modes = ['iptables', 'nftables'] as const;
export type ByMode<T> = Readonly<Record<(typeof modes)[number], T>>;

/** kube-proxy in one of its modes, along with the rules that it has written. */
export interface ServiceProxy {
  /** Changes the number of web's Pods. Returns the number of lines sent to the kernel. */
  scaleWeb(pods: number): number;
  /** Returns every path that a new connection to this address can take. */
  trace(ip: string): readonly Path[];
}

export interface Path {
  readonly probability: number;
  /** The chain of each rule that was checked, in order. */
  readonly chains: readonly string[];
  readonly verdict: 'dnat' | 'reject' | 'drop' | 'untouched';
  readonly endpoint?: string;
}
