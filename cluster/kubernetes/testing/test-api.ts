import type { Unstructured, WatchEvent } from 'course/kit';
import { type SendOptions, writeRequest } from '../../client/backend.ts';
import { ApiFront } from '../http/api-front.ts';
import type { WebAnswer } from '../http/web-request.ts';
import type { TestCluster } from './test-cluster.ts';

/** What a test reads of an answer: its status, and the fields of the object in it. */
export type Answered = Unstructured & { readonly code: number; readonly message?: string };

/** Calls the apiserver of a TestCluster as `you`, and no time passes. A whole cluster is asked through ClusterClient. */
export class TestApi {
  readonly #front: ApiFront;
  #warnings = '';

  constructor({ cluster }: TestCluster) {
    this.#front = new ApiFront(cluster.apiserver);
  }

  ask(method: string, url: string, body?: SendOptions['body'], options?: SendOptions): Answered {
    const answer = this.#send(method, url, { body, ...options });
    return { ...JSON.parse(answer.body), code: answer.status };
  }

  /** Opens a watch, and gives what tells the events since the last call. */
  watch(url: string, options?: SendOptions): () => WatchEvent[] {
    const { stream, status, body } = this.#send('GET', url, options);
    if (!stream) throw new Error(`${status} ${body}`);
    return () => (stream.read().match(/[^\n]+/g) ?? []).map((line) => JSON.parse(line));
  }

  /** What clients print as `Warning:` after a request. */
  warningsOf(ask: () => unknown): string {
    ask();
    return this.#warnings;
  }

  /** Defines a resource. `more` goes into its spec, `version` into its only version. */
  define(name: string, more: Defining = {}): Answered {
    const { version, names, kind = 'Widget', schema = anyFields, ...spec } = more;
    const [plural = '', ...group] = name.split('.');
    return this.ask('POST', definitionsPath, {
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

  #send(method: string, url: string, options?: SendOptions): WebAnswer {
    const answer = this.#front.answer(writeRequest(method, url, { token: 'you', ...options }));
    this.#warnings = answer.headers.warning ?? '';
    return answer;
  }
}

interface Defining {
  readonly kind?: string;
  readonly names?: object;
  readonly schema?: object;
  readonly version?: object;
  readonly [field: string]: unknown;
}

const anyFields = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };

/** Where definitions are. */
export const definitionsPath = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
