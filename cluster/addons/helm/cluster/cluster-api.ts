import type { ReleaseObject } from 'course/kit';
import type { HelmRequest, HelmResponses } from '../../../kubernetes/components/helm/request.ts';
import type { CoreResponse } from '../../../kubernetes/live/exchange.ts';
import type { NewRequest } from '../../../supervisor/request-queue.ts';
import { HelmError } from '../helm-error.ts';

/** Sends requests to a cluster as its admin. */
export interface ClusterConnection {
  request(request: NewRequest): Promise<CoreResponse>;
}

/** A request to the apiserver. */
export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly url: string;
  readonly body?: object;
  /**
   * The media type without `application/`, such as `strategic-merge-patch+json`. Defaults to
   * `json`.
   */
  readonly type?: string;
  readonly accept?: string;
}

/**
 * The client that Helm uses to reach the apiserver and the code of the addons/helm-values exercise.
 */
export class ClusterApi {
  readonly #connection: ClusterConnection;

  constructor(connection: ClusterConnection) {
    this.#connection = connection;
  }

  /**
   * Returns the parsed response, or undefined if the object doesn't exist. Rejects with a HelmError
   * that contains the apiserver's message if the request fails.
   */
  async request<T = ReleaseObject>(request: ApiRequest): Promise<T | undefined> {
    const { method, url, body, type = 'json', accept = 'application/json' } = request;
    const headers = { accept: [accept], 'content-type': [`application/${type}`] };
    const text = body ? Buffer.from(JSON.stringify(body)).toString('latin1') : '';
    const response = await this.#connection.request({ web: { method, url, headers, body: text } });
    if (!('web' in response)) throw toHelmError(response);
    const { status } = response.web;
    if (status === 404 && method !== 'POST') return undefined;
    const value = JSON.parse(response.web.body);
    if (status < 400) return value;
    throw new HelmError(
      `The apiserver rejected ${method} ${url.split('?')[0]}: ${stripEchoedPatch(value.message)}.`,
      'Fix the chart or its values, then install it again.',
    );
  }

  /** Calls the cluster's implementation of the addons/helm-values exercise. */
  async callExercise<Q extends HelmRequest>(query: Q): Promise<HelmResponses[Q['about']]> {
    const response = await this.#connection.request({ question: { to: 'helm', about: query } });
    if ('told' in response) return response.told as HelmResponses[Q['about']];
    throw toHelmError(response);
  }
}

/**
 * Strips the copy of the whole object that the apiserver puts before the reason when it can't
 * decode a patched object.
 */
function stripEchoedPatch(message: string): string {
  return message.replace(/^ *"" is invalid: patch: Invalid value: "(?:[^"\\]|\\.)*": /, '');
}

function toHelmError(response: CoreResponse): HelmError {
  const reason = 'failed' in response ? response.failed : 'no response';
  return new HelmError(
    `The cluster couldn't handle the request: ${reason}.`,
    'To see which component failed, run: npx course cluster status',
  );
}
