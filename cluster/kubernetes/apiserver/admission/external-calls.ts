import {
  ApiError,
  type Clock,
  NoAnswerError,
  type ObjectMeta,
  type Unstructured,
} from 'course/kit';

/** The metadata of a new object that depends on randomness or the clock. */
type GeneratedMetadata = Pick<ObjectMeta, 'uid' | 'name' | 'creationTimestamp'>;

/**
 * An HTTP call to a webhook. The cluster's process has no sockets, so the daemon makes the call for
 * it.
 */
export interface ExternalCall {
  /** Identical for identical calls. Used to find the response when the API request is replayed. */
  readonly key: string;
  /** The uid that the response must echo. */
  readonly uid: string;
  readonly url: string;
  /** The address of the webhook's Service. If absent, the URL's host is used. */
  readonly service?: { readonly address: string; readonly port: number };
  /** The PEM-encoded CA certificate for the webhook. If absent, the host's trusted CAs are used. */
  readonly authority?: string;
  readonly body: string;
  readonly timeoutMs: number;
  /** The generated metadata of the object being created. It's passed back with the response. */
  readonly identity?: GeneratedMetadata | undefined;
}

/** The result of a call: the response body, or the reason it failed. */
export type ExternalResponse = Pick<ExternalCall, 'key' | 'uid' | 'identity'> & {
  /** How long the call took. */
  readonly seconds?: number;
} & ({ readonly body: string } | { readonly failed: string });

/** How long a response stays cached for cluster components, which retry on their own. */
const responseTtlMs = 10_000;

/** A component that retries this soon after a pending call finds the response still cached. */
export const pendingRetryMs = responseTtlMs / 2;

const pendingMessage = "a webhook hasn't responded yet";

/**
 * Returns true if an error message only means that a webhook call is still pending, so the request
 * can be retried shortly.
 */
export function isWebhookPending(message: string): boolean {
  return message.includes(pendingMessage);
}

/**
 * Lets an API request wait for webhooks without blocking other requests. An external client's
 * request is aborted before it writes anything, and replayed once the responses have arrived
 * (`runRequest`). A cluster component's request fails with a 504 instead: the call is queued, and
 * its response is cached for the component's retry.
 */
export class ExternalCalls {
  readonly #clock: Clock;
  /**
   * The responses received so far for the current request. Undefined if the request comes from a
   * component, which can't wait.
   */
  #responses: readonly ExternalResponse[] | undefined;
  readonly #pendingCalls = new Map<string, ExternalCall>();
  #identity: GeneratedMetadata | undefined;
  /** Cached responses for components. */
  readonly #cache = new Map<
    string,
    { readonly response: ExternalResponse; readonly expiresAt: number }
  >();
  readonly #queued = new Map<string, ExternalCall>();
  /** The deadline of each call made for a component, by key. */
  readonly #deadlines = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Executes a request with the responses received so far. Also returns the calls that it still
   * needs, which can all be made in parallel.
   */
  runRequest<T>(
    responses: readonly ExternalResponse[],
    execute: () => T,
  ): { result: T; pendingCalls: ExternalCall[] } {
    this.#responses = responses;
    try {
      const result = execute();
      return { result, pendingCalls: [...this.#pendingCalls.values()] };
    } finally {
      this.#responses = undefined;
      this.#identity = undefined;
      this.#pendingCalls.clear();
    }
  }

  /** Whether the current request is waiting for a call and will be replayed. */
  get hasPendingCalls(): boolean {
    return this.#pendingCalls.size > 0;
  }

  /**
   * Restores the uid, name and creation time that a new object got on the request's previous
   * attempt, so that the stored object matches what webhooks saw.
   */
  preserveIdentity(object: Unstructured): Unstructured {
    if (!this.#responses) return object;
    const { uid, name, creationTimestamp } = object.metadata ?? {};
    const previous = this.#responses.find(({ identity }) => identity)?.identity;
    this.#identity = previous ?? ({ uid, name, creationTimestamp } as GeneratedMetadata);
    return previous ? { ...object, metadata: { ...object.metadata, ...previous } } : object;
  }

  /**
   * Returns the response to a call. Throws NoAnswerError if the call failed, or ApiError 504 if
   * it's still pending.
   */
  getResponse(
    call: ExternalCall,
    onResponse?: (response: ExternalResponse) => void,
  ): { readonly uid: string; readonly body: string } {
    const response = this.#responses
      ? this.#responses.find(({ key }) => key === call.key)
      : this.#findCached(call.key);
    if (!response) {
      if (this.#responses) this.#pendingCalls.set(call.key, { ...call, identity: this.#identity });
      else this.#enqueue(call);
      throw new ApiError({ code: 504, reason: 'Timeout', message: pendingMessage });
    }
    onResponse?.(response);
    if ('failed' in response) throw new NoAnswerError(response.failed);
    return response;
  }

  /** Returns and clears the calls that components need and that haven't been sent yet. */
  takeQueuedCalls(): ExternalCall[] {
    const calls = [...this.#queued.values()];
    this.#queued.clear();
    return calls;
  }

  /** Caches the response to a call from `takeQueuedCalls`. */
  cacheResponse(response: ExternalResponse): void {
    this.#deadlines.delete(response.key);
    this.#cache.set(response.key, { response, expiresAt: this.#clock.now() + responseTtlMs });
  }

  /**
   * Queues a call unless it's already in flight, since a component keeps retrying while it waits.
   */
  #enqueue(call: ExternalCall): void {
    const now = this.#clock.now();
    if ((this.#deadlines.get(call.key) ?? 0) > now) return;
    this.#deadlines.set(call.key, now + call.timeoutMs + 1000);
    this.#queued.set(call.key, call);
  }

  #findCached(key: string): ExternalResponse | undefined {
    const now = this.#clock.now();
    for (const [cachedKey, { expiresAt }] of this.#cache) {
      if (expiresAt < now) this.#cache.delete(cachedKey);
    }
    return this.#cache.get(key)?.response;
  }
}
