import type { ReleaseObject } from 'course/kit';
import type { HelmRequest, HelmResponses } from '../../../kubernetes/components/helm/request.ts';
import type { CoreResponse } from '../../../kubernetes/live/exchange.ts';
import type { NewRequest } from '../../../supervisor/request-queue.ts';
import { HelmError } from '../helm-error.ts';

/** How a cluster is asked for something, as its admin. */
export interface ClusterConnection {
  ask(request: NewRequest): Promise<CoreResponse>;
}

/** A request to the apiserver. */
export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly url: string;
  readonly body?: object;
  /** For a patch: `strategic-merge-patch+json` */
  readonly type?: string;
  readonly accept?: string;
}

/** The apiserver and the exercise's part, as an installation needs them. */
export class ClusterApi {
  readonly #connection: ClusterConnection;

  constructor(connection: ClusterConnection) {
    this.#connection = connection;
  }

  /** The answer's JSON; undefined if there is no such thing. Rejects with HelmError and the apiserver's words if it refuses. */
  async request<T = ReleaseObject>(request: ApiRequest): Promise<T | undefined> {
    const { method, url, body, type = 'json', accept = 'application/json' } = request;
    const headers = { accept: [accept], 'content-type': [`application/${type}`] };
    const text = body ? Buffer.from(JSON.stringify(body)).toString('latin1') : '';
    const answer = await this.#connection.ask({ web: { method, url, headers, body: text } });
    if (!('web' in answer)) throw failure(answer);
    const { status } = answer.web;
    if (status === 404 && method !== 'POST') return undefined;
    const value = JSON.parse(answer.web.body);
    if (status < 400) return value;
    throw new HelmError(
      `The apiserver rejected ${method} ${url.split('?')[0]}: ${shorten(value.message)}.`,
      'Fix the chart or its values, then install it again.',
    );
  }

  /** Asks the file of the exercise addons/helm-values. */
  async ask<Q extends HelmRequest>(question: Q): Promise<HelmResponses[Q['about']]> {
    const answer = await this.#connection.ask({ question: { to: 'helm', about: question } });
    if ('told' in answer) return answer.told as HelmResponses[Q['about']];
    throw failure(answer);
  }
}

/** If the apiserver cannot read an object after a patch, it repeats the whole object before it says why. */
function shorten(message: string): string {
  return message.replace(/^ *"" is invalid: patch: Invalid value: "(?:[^"\\]|\\.)*": /, '');
}

function failure(answer: CoreResponse): HelmError {
  const reason = 'failed' in answer ? answer.failed : 'no response';
  return new HelmError(
    `The cluster couldn't handle the request: ${reason}.`,
    'To see which component failed, run: npx course cluster status',
  );
}
