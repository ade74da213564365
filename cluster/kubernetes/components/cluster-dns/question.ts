/** What a name server is asked. */
export interface NameQuestion {
  /** Without a dot at its end. */
  readonly name: string;
  /** `A`, `SRV` ... */
  readonly type: string;
}

/** A record with the name to which it belongs. */
export type NamedRecord = { readonly name: string } & (
  | { readonly type: 'A' | 'AAAA' | 'CNAME' | 'PTR'; readonly data: string }
  | { readonly type: 'SRV'; readonly data: { readonly port: number; readonly target: string } }
);

/** What it says. */
export interface NameReply {
  /** `SERVFAIL`: it does not know the cluster yet. */
  readonly status: 'NOERROR' | 'NXDOMAIN' | 'REFUSED' | 'SERVFAIL';
  readonly answers: readonly NamedRecord[];
  /** What the client would ask next: the addresses behind SRV records. */
  readonly additionals: readonly NamedRecord[];
}
