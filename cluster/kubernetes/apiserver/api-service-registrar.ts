import type { APIService, Client } from 'course/kit';
import { ignoreApiError } from '../ignore-api-error.ts';
import { createIfMissing } from './bootstrap-cluster.ts';
import type { Catalog, GroupVersion } from './catalog/catalog.ts';

const autoManagedLabel = 'kube-aggregator.kubernetes.io/automanaged';

/**
 * Registers an APIService for each API group version that the apiserver serves.
 * Upstream: kube-aggregator pkg/controllers/autoregister/autoregister_controller.go.
 */
export class ApiServiceRegistrar {
  readonly #catalog: Catalog;
  readonly #client: Client;
  #lastServed: unknown;

  constructor(catalog: Catalog, client: Client) {
    this.#catalog = catalog;
    this.#client = client;
  }

  /** Creates missing APIServices, and deletes those whose CRD is gone. */
  turn(): void {
    const served = this.#catalog.customResources.served();
    if (served === this.#lastServed) return;
    this.#lastServed = served;
    const desired = this.#catalog.groupVersions().map(buildApiService);
    for (const apiService of desired) createIfMissing(this.#client, 'apiservices', apiService);
    const names = new Set(desired.map(({ metadata }) => metadata?.name));
    for (const { metadata } of this.#client.list('apiservices').items) {
      if (metadata.labels?.[autoManagedLabel] === 'true' && !names.has(metadata.name))
        ignoreApiError(() => this.#client.delete('apiservices', '', metadata.name));
    }
  }
}

function buildApiService({ group, version, resources }: GroupVersion): APIService {
  const isCustom = resources.some(({ definition }) => definition);
  const [groupPriorityMinimum, versionPriority] = isCustom ? [1000, 100] : [17_800, 15];
  return {
    metadata: {
      name: `${version}.${group}`,
      labels: { [autoManagedLabel]: isCustom ? 'true' : 'onstart' },
    },
    spec: { ...(group && { group }), version, groupPriorityMinimum, versionPriority },
  };
}
