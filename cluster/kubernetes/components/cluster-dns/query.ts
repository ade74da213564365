/** A query to the cluster's DNS server. */
export interface ClusterDnsQuery {
  /** Without a trailing dot. */
  readonly name: string;
  /** The record type, such as `A` or `SRV`. */
  readonly type: string;
}

/** A DNS record and the name it belongs to. */
export type NamedRecord = { readonly name: string } & (
  | { readonly type: 'A' | 'AAAA' | 'CNAME' | 'PTR'; readonly data: string }
  | { readonly type: 'SRV'; readonly data: { readonly port: number; readonly target: string } }
);

/** The DNS server's response to a query. */
export interface ClusterDnsResponse {
  /** `SERVFAIL` means that the server's caches haven't synced yet. */
  readonly status: 'NOERROR' | 'NXDOMAIN' | 'REFUSED' | 'SERVFAIL';
  readonly answers: readonly NamedRecord[];
  /** The addresses of SRV targets, which the client would otherwise look up next. */
  readonly additionals: readonly NamedRecord[];
}
