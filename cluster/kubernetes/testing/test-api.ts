import type { Unstructured, WatchEvent } from 'course/kit';
import { type SendOptions, toWebRequest } from '../../client/backend.ts';
import { ApiFrontend } from '../http/api-frontend.ts';
import type { WebResponse } from '../http/web-request.ts';
import type { TestCluster } from './test-cluster.ts';

/** A response's JSON body, with the HTTP status as `code`. */
export type TestResponse = Unstructured & { readonly code: number; readonly message?: string };

/**
 * Calls a TestCluster's apiserver as the admin user `you`, without advancing time. To test against
 * a running cluster, use ClusterClient.
 */
export class TestApi {
  readonly #front: ApiFrontend;
  #warnings = '';

  constructor({ cluster }: TestCluster) {
    this.#front = new ApiFrontend(cluster.apiserver);
  }

  request(
    method: string,
    url: string,
    body?: SendOptions['body'],
    options?: SendOptions,
  ): TestResponse {
    const response = this.#send(method, url, { body, ...options });
    return { ...JSON.parse(response.body), code: response.status };
  }

  /** Opens a watch and returns a function that drains its new events. */
  watch(url: string, options?: SendOptions): { (): WatchEvent[]; ended(): boolean } {
    const { stream, status, body } = this.#send('GET', url, options);
    if (!stream) throw new Error(`${status} ${body}`);
    const drain = () => (stream.read().match(/[^\n]+/g) ?? []).map((line) => JSON.parse(line));
    return Object.assign(drain, { ended: () => stream.ended() });
  }

  /** Runs a request and returns its `Warning` header. */
  warningsOf(sendRequest: () => unknown): string {
    sendRequest();
    return this.#warnings;
  }

  /**
   * Creates a CRD. Extra options go into its spec, and `version` is merged into its only version.
   */
  createCrd(name: string, options: CrdOptions = {}): TestResponse {
    const { version, names, kind = 'Widget', schema = openSchema, ...spec } = options;
    const [plural = '', ...group] = name.split('.');
    return this.request('POST', crdsPath, {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name },
      spec: {
        group: group.join('.'),
        scope: 'Namespaced',
        names: { plural, kind, ...names },
        versions: [
          {
            name: 'v1',
            served: true,
            storage: true,
            schema: { openAPIV3Schema: schema },
            ...version,
          },
        ],
        ...spec,
      },
    });
  }

  #send(method: string, url: string, options?: SendOptions): WebResponse {
    const response = this.#front.handle(toWebRequest(method, url, { token: 'you', ...options }));
    this.#warnings = response.headers.warning ?? '';
    return response;
  }
}

interface CrdOptions {
  readonly kind?: string;
  readonly names?: object;
  readonly schema?: object;
  readonly version?: object;
  readonly [field: string]: unknown;
}

const openSchema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };

export const crdsPath = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
