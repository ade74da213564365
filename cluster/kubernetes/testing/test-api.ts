import type { Unstructured } from 'course/kit';
import { ApiFront } from '../http/api-front.ts';
import type { TestCluster } from './test-cluster.ts';

/** What a test reads of an answer: its status, and the fields of the object in it. */
export type Answered = Unstructured & { readonly code: number; readonly message?: string };

/** Speaks to the apiserver of a test cluster over HTTP, as `you`. */
export class TestApi {
  readonly #front: ApiFront;
  #warnings = '';

  constructor({ cluster }: TestCluster) {
    this.#front = new ApiFront(cluster.apiserver);
  }

  /** Sends a request, with an object as JSON. A patch says of which kind it is. */
  ask(method: string, url: string, object?: unknown, type = 'application/json'): Answered {
    const headers = { authorization: ['Bearer you'], 'content-type': [type] };
    // One character a byte.
    const body = Buffer.from(JSON.stringify(object) ?? '').toString('latin1');
    const answer = this.#front.answer({ method, url, headers, body });
    const { status, body: text } = answer;
    this.#warnings = answer.headers.warning ?? '';
    return { ...JSON.parse(text), code: status };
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
