import { deepEqual } from 'course/kit';
import type { Backend, HttpResponse, SendOptions } from './backend.ts';
import { formatCheckValue, MismatchError } from './mismatch.ts';

/** Untyped JSON from the apiserver. */
// biome-ignore lint/suspicious/noExplicitAny: checks and tests look into all kinds of objects.
export type Json = any;

/**
 * An admin client for a real or simulated cluster, with assertions for checks and tests. Every
 * failure is thrown as a MismatchError.
 */
export class ClusterClient<B extends Backend = Backend> {
  /** A description of the most recent request, for failure messages. */
  protected lastRequest = 'nothing yet';

  constructor(readonly backend: B) {}

  /**
   * Sends a request and returns the response, whatever its status. `body` is the parsed JSON, or an
   * empty object.
   */
  async send(
    method: string,
    url: string,
    options: SendOptions = {},
  ): Promise<HttpResponse & { readonly body: Json }> {
    this.lastRequest = `${method} ${url}`;
    const response = await this.awaitResponse(this.backend.send(method, url, options));
    return { ...response, body: parseJsonBody(response.text) };
  }

  /** Sends a request that must succeed, and returns the response body. */
  async request<T = Json>(
    method: string,
    url: string,
    body?: object | string,
    options: SendOptions = {},
  ): Promise<T> {
    const response = await this.send(method, url, { ...options, ...(body && { body }) });
    if (response.status < 300) return response.body;
    throw this.fail(
      'success',
      `${response.status} ${response.body.message ?? response.text}`.trim(),
    );
  }

  get<T = Json>(url: string): Promise<T> {
    return this.request<T>('GET', url);
  }

  /** Throws MismatchError unless the values are deeply equal. */
  expect(actual: unknown, expected: unknown): void {
    if (!deepEqual(actual, expected))
      throw this.fail(formatCheckValue(expected), formatCheckValue(actual));
  }

  /**
   * Polls until `getActual` returns the expected value. Throws MismatchError after
   * `timeoutSeconds`.
   */
  async eventually<T>(
    getActual: () => T | Promise<T>,
    expected: T,
    timeoutSeconds = 30,
  ): Promise<void> {
    const deadline = this.backend.now + timeoutSeconds * 1000;
    for (let attempt = 0; ; attempt++) {
      const actual = await getActual();
      if (deepEqual(actual, expected)) return;
      if (this.backend.now >= deadline)
        throw this.fail(
          formatCheckValue(expected),
          `${formatCheckValue(actual)}, even after ${timeoutSeconds} seconds`,
        );
      await this.awaitResponse(this.backend.pause(attempt));
    }
  }

  /** Polls until a GET of the URL has this status code, such as 404 once an object is gone. */
  async waitForStatusCode(url: string, code: number, timeoutSeconds?: number): Promise<void> {
    await this.eventually(async () => (await this.send('GET', url)).status, code, timeoutSeconds);
  }

  /** Creates the error to throw when the last request had an unexpected result. */
  fail(expected: string, actual: string): MismatchError {
    return new MismatchError({ request: this.lastRequest, correct: expected, came: actual });
  }

  /** Runs a check. Subclasses override this to add setup and teardown. */
  runWithHooks(check: () => Promise<void>): Promise<void> {
    return check();
  }

  protected awaitResponse<T>(pending: Promise<T>, expected = 'a response'): Promise<T> {
    return pending.catch((error: Error) => {
      throw this.fail(expected, error.message);
    });
  }
}

function parseJsonBody(text: string): Json {
  try {
    return JSON.parse(text);
  } catch {
    return {};
  }
}
