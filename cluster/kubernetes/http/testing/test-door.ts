import type { WatchEvent } from 'course/kit';
import type { TestCluster } from '../../testing/test-cluster.ts';
import { ApiFront } from '../api-front.ts';
import type { WebAnswer, WebRequest } from '../web-request.ts';

/** How a request differs from the usual ones. */
export interface Wish {
  readonly accept?: string;
  /** `application/json` by default. */
  readonly type?: string;
  /** Plain data is sent as JSON; a text as it is, one character a byte. */
  readonly body?: object | string;
}

/** The apiserver of a test's cluster, as somebody with all rights asks it over HTTP. */
export class TestDoor {
  readonly #front: ApiFront;

  constructor({ cluster }: TestCluster) {
    this.#front = new ApiFront(cluster.apiserver);
  }

  ask(method: string, url: string, wish: Wish = {}): WebAnswer {
    const { accept = 'application/json', type = 'application/json', body = '' } = wish;
    const headers = { authorization: ['Bearer you'], accept: [accept], 'content-type': [type] };
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    const request: WebRequest = { method, url, headers, body: text };
    return this.#front.answer(request);
  }

  /** The answer's object, with its HTTP status as `code`. */
  // biome-ignore lint/suspicious/noExplicitAny: tests look into any object of the API.
  read(method: string, url: string, wish?: Wish): any {
    const { status, body } = this.ask(method, url, wish);
    return { ...JSON.parse(body), code: status };
  }

  /** Opens a watch, and gives what tells the events since the last call. */
  watch(url: string, wish?: Wish): () => WatchEvent[] {
    const { stream, status, body } = this.ask('GET', url, wish);
    if (!stream) throw new Error(`${status} ${body}`);
    return () =>
      stream
        .read()
        .split('\n')
        .filter(Boolean)
        .map((line) => JSON.parse(line));
  }
}
