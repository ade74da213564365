/** The query that the router's HTTP server sends to this component for each request. */
export interface RouteQuery {
  /** The `Host` header. */
  readonly host: string;
  /** Includes the query string. */
  readonly path: string;
}

/** The backend to forward the request to, or an error response for the client. */
export type RouteResult = RouteBackend | RouteError;

/** The kinds of objects that define routing rules. */
export type RuleOwner = 'Ingress' | 'HTTPRoute';

/** The Service port that a request is routed to, and the Ingress or HTTPRoute that matched. */
export interface RouteBackend {
  /** The kind of the object named by `ingress`. Defaults to Ingress. */
  readonly kind?: RuleOwner;
  /** The matching object's key, such as `default/shop`. */
  readonly ingress: string;
  /** The Service's key, such as `default/web`. */
  readonly service: string;
  readonly address: string;
  readonly port: number;
  /** The path to forward to the Pod, if it was rewritten. */
  readonly path?: string;
}

/** An error response that the router sends instead of forwarding the request. */
export interface RouteError {
  readonly status: number;
  /** A human-readable explanation. */
  readonly message: string;
}

/** The query that the router's server sends for each TLS handshake. */
export interface CertificateQuery {
  /** The host that the client requested (SNI). */
  readonly serverName: string;
}

/** The base64-encoded data of a TLS Secret, or null if no Ingress has one for the host. */
export type CertificateResult = { readonly certificate: string; readonly key: string } | null;
