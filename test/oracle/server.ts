/** An HTTP request to an apiserver, sent as its admin. */
export interface Request {
  readonly method: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array;
}

export interface Response {
  readonly code: number;
  readonly body: string;
  /** The `Warning` header. */
  readonly warning: string;
}

/** One of the two apiservers being compared: the course's or the real one. */
export interface Server {
  send(request: Request): Promise<Response>;
  /** Waits for CRDs, policies and webhooks to take effect. */
  settle(seconds: number): Promise<void>;
  /** Waits until the server's clock shows a later second, without running controllers. */
  nextSecond(): Promise<void>;
}
