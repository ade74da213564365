import { deepEqual } from 'course/kit';
import type { Backend, HttpAnswer, SendOptions } from './backend.ts';
import { Surprise, tellValue } from './surprise.ts';

/** What an apiserver answers. */
// biome-ignore lint/suspicious/noExplicitAny: checks and tests look into all kinds of objects.
export type Json = any;

/** The admin of a real or a simulated cluster, for checks and tests. Whatever goes wrong is thrown as Surprise. */
export class ClusterClient<B extends Backend = Backend> {
  /** What was asked last, for people. */
  protected request = 'nothing yet';

  constructor(readonly backend: B) {}

  /** Sends a request. `body` is what came as JSON, or an empty object. */
  async ask(
    method: string,
    url: string,
    options: SendOptions = {},
  ): Promise<HttpAnswer & { readonly body: Json }> {
    this.request = `${method} ${url}`;
    const answer = await this.awaitAnswer(this.backend.send(method, url, options));
    return { ...answer, body: readJson(answer.text) };
  }

  /** The same for a request that any correct cluster carries out. Gives the object that came. */
  async do<T = Json>(
    method: string,
    url: string,
    body?: object | string,
    options: SendOptions = {},
  ): Promise<T> {
    const answer = await this.ask(method, url, { ...options, ...(body && { body }) });
    if (answer.status < 300) return answer.body;
    throw this.fail('success', `${answer.status} ${answer.body.message ?? answer.text}`.trim());
  }

  get<T = Json>(url: string): Promise<T> {
    return this.do<T>('GET', url);
  }

  /** Throws Surprise unless exactly this came of the last request. */
  expect(came: unknown, correct: unknown): void {
    if (!deepEqual(came, correct)) throw this.fail(tellValue(correct), tellValue(came));
  }

  /** The same for something that needs time: looks again and again, for so many seconds at most. */
  async await<T>(look: () => T | Promise<T>, correct: T, seconds = 30): Promise<void> {
    const end = this.backend.now + seconds * 1000;
    for (let pauses = 0; ; pauses++) {
      const came = await look();
      if (deepEqual(came, correct)) return;
      if (this.backend.now >= end)
        throw this.fail(tellValue(correct), `${tellValue(came)}, even after ${seconds} seconds`);
      await this.awaitAnswer(this.backend.pause(pauses));
    }
  }

  /** To be thrown where something else is to be seen than what every correct cluster shows. */
  fail(correct: string, came: string): Surprise {
    return new Surprise({ request: this.request, correct, came });
  }

  /** Runs a check, with what has to come before and after each. */
  around(look: () => Promise<void>): Promise<void> {
    return look();
  }

  protected awaitAnswer<T>(work: Promise<T>, correct = 'a response'): Promise<T> {
    return work.catch((error: Error) => {
      throw this.fail(correct, error.message);
    });
  }
}

function readJson(text: string): Json {
  try {
    return JSON.parse(text);
  } catch {
    return {};
  }
}
