import {
  apiResources,
  type Client,
  type Controller,
  deepEqual,
  type Lister,
  type ResourceQuota,
  type SyncResult,
  splitKey,
} from 'course/kit';
import { measureQuota } from '../../apiserver/admission/quotas/measure-quota.ts';
import { parseResourceName } from '../../apiserver/catalog/resource-names.ts';
import type { Discovery } from '../../manager/discovery.ts';

export interface QuotaControllerOptions {
  readonly client: Client;
  readonly quotas: Lister<ResourceQuota>;
  /** Used to count custom resources as well. */
  readonly discovery: Pick<Discovery, 'list'>;
}

/**
 * How often usage is recounted. Enforcement doesn't depend on it, because the apiserver does its
 * own counting.
 */
const resyncPeriodMs = 1000;

/**
 * Reports current usage in each ResourceQuota's status. Upstream: kubernetes
 * pkg/controller/resourcequota.
 */
export class QuotaController implements Controller {
  readonly #options: QuotaControllerOptions;

  constructor(options: QuotaControllerOptions) {
    this.#options = options;
  }

  sync(key: string): SyncResult {
    const { client, quotas, discovery } = this.#options;
    const { namespace, name } = splitKey(key);
    const quota = quotas.get(namespace, name);
    if (!quota) return undefined;
    const customResources = discovery
      .list()
      .map((type) => ({ ...type, resource: parseResourceName(type.resource).resource }));
    const types = [...Object.values(apiResources), ...customResources];
    const status = measureQuota(client, quota, types);
    if (!deepEqual(status, quota.status ?? {}))
      client.updateStatus('resourcequotas', { ...quota, status });
    return { requeueAfterMs: resyncPeriodMs };
  }
}
