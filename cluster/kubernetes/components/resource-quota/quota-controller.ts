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

/** What a QuotaController works with. */
export interface QuotaControllerOptions {
  readonly client: Client;
  readonly quotas: Lister<ResourceQuota>;
  /** The resources that people have defined can be counted, too. */
  readonly discovery: Pick<Discovery, 'list'>;
}

/** Objects come and go, so what is used is counted again after this time. Nobody waits for it: the apiserver counts by itself. */
const againMs = 1000;

/** Says in the status of each quota how much of it is used. Upstream: kubernetes pkg/controller/resourcequota. */
export class QuotaController implements Controller {
  readonly #given: QuotaControllerOptions;

  constructor(given: QuotaControllerOptions) {
    this.#given = given;
  }

  sync(key: string): SyncResult {
    const { client, quotas, discovery } = this.#given;
    const { namespace, name } = splitKey(key);
    const quota = quotas.get(namespace, name);
    if (!quota) return undefined;
    const defined = discovery
      .list()
      .map((type) => ({ ...type, resource: parseResourceName(type.resource).resource }));
    const types = [...Object.values(apiResources), ...defined];
    const status = measureQuota(client, quota, types);
    if (!deepEqual(status, quota.status ?? {}))
      client.updateStatus('resourcequotas', { ...quota, status });
    return { requeueAfterMs: againMs };
  }
}
