/** An HTTP request to an apiserver, as its administrator. */
export interface Request {
  readonly method: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface Response {
  readonly code: number;
  readonly body: string;
  /** The header `Warning`. */
  readonly warning: string;
}

/** One of the two apiservers that are compared. */
export interface Server {
  send(request: Request): Promise<Response>;
  /** Gives definitions, policies and webhooks the time to come into force. */
  settle(seconds: number): Promise<void>;
}
