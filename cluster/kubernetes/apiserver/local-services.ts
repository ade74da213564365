import type { APIService, Client } from 'course/kit';
import { unlessRefused } from '../unless-refused.ts';
import type { Catalog, GroupVersion } from './catalog/catalog.ts';
import { createMissing } from './new-cluster.ts';

const label = 'kube-aggregator.kubernetes.io/automanaged';

/**
 * Writes an APIService for each version of an API group that the apiserver serves. Upstream: kube-aggregator
 * pkg/controllers/autoregister/autoregister_controller.go.
 */
export class LocalServices {
  readonly #catalog: Catalog;
  readonly #client: Client;
  #seen: unknown;

  constructor(catalog: Catalog, client: Client) {
    this.#catalog = catalog;
    this.#client = client;
  }

  /** Those of definitions come and go with them. */
  turn(): void {
    const served = this.#catalog.defined.served();
    if (served === this.#seen) return;
    this.#seen = served;
    const wanted = this.#catalog.groupVersions().map(describeService);
    for (const each of wanted) createMissing(this.#client, 'apiservices', each);
    const names = new Set(wanted.map(({ metadata }) => metadata?.name));
    for (const { metadata } of this.#client.list('apiservices').items)
      if (metadata.labels?.[label] === 'true' && !names.has(metadata.name))
        unlessRefused(() => this.#client.delete('apiservices', '', metadata.name));
  }
}

function describeService({ group, version, resources }: GroupVersion): APIService {
  const isDefined = resources.some(({ definition }) => definition);
  const [groupPriorityMinimum, versionPriority] = isDefined ? [1000, 100] : [17_800, 15];
  return {
    metadata: {
      name: `${version}.${group}`,
      labels: { [label]: isDefined ? 'true' : 'onstart' },
    },
    spec: { ...(group && { group }), version, groupPriorityMinimum, versionPriority },
  };
}
