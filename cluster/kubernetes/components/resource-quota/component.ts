import { apiResources, deepEqual, keyOf, type SyncResult, splitKey } from 'course/kit';
import { onAnyChange } from '#kubernetes-logic';
import { measureQuota } from '../../apiserver/admission/quotas/measure-quota.ts';
import { parseResourceName } from '../../apiserver/catalog/resource-names.ts';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';

/**
 * How often usage is recounted. Enforcement doesn't depend on it, because the apiserver does its
 * own counting.
 */
const resyncPeriodMs = 1000;

/**
 * Reports current usage in each ResourceQuota's status.
 * Upstream: kubernetes pkg/controller/resourcequota.
 */
export const component = defineController({
  name: 'resource quota controller',
  parts: [],
  rank: 80,
  queueName: 'resourcequota_primary',
  role: controllerRole(
    'resourcequota-controller',
    allow(['list'], '*', '*'),
    allow(readVerbs, '', 'resourcequotas'),
    allow(['update'], '', 'resourcequotas/status'),
  ),
  start({ client, queue, informer, discovery }) {
    const quotas = informer('resourcequotas');
    onAnyChange(quotas, (quota) => queue.add(keyOf(quota)));
    const sync = (key: string): SyncResult => {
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
    };
    return { controller: { sync } };
  },
});
