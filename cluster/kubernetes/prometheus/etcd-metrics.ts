import { type ApiResource, prefixEnd, type RangeOptions, type TxnRequest } from 'course/kit';
import { builtInResources } from '../apiserver/catalog/built-in.ts';
import type { Catalog } from '../apiserver/catalog/catalog.ts';
import type { LeasingStore } from '../apiserver/registries/expiring-store.ts';
import {
  customResourceKeyPrefix,
  resourceKeyPrefix,
} from '../apiserver/registries/key-prefixes.ts';
import type { EtcdCluster } from '../etcd/etcd-cluster.ts';
import { type Meter, requestBuckets } from './meter.ts';

const storedTypes = builtInResources.filter((each) => each.isStored && !each.otherVersion);
const builtInNames = new Map(storedTypes.map((type) => [type.resource, nameType(type)]));

/** etcd as the apiserver uses it, with its requests about objects measured. Upstream: apiserver v0.32, pkg/storage/etcd3/metrics. */
export function measureEtcd(etcd: LeasingStore, meter: Meter): LeasingStore {
  const { registry } = meter;
  const by = ['operation', 'type'] as const;
  const total = registry.counter('etcd_requests_total', 'Requests from the apiserver to etcd.', by);
  const errors = registry.counter('etcd_request_errors_total', 'Failed requests to etcd.', by);
  const duration = registry.histogram(
    'etcd_request_duration_seconds',
    'Latency of requests to etcd, in seconds.',
    by,
    requestBuckets,
  );
  const measure = <T>(operation: string, key: string, ask: () => T): T => {
    const type = findType(key);
    if (!type) return ask();
    const [labels, startedAt] = [{ operation, type }, meter.now()];
    try {
      return ask();
    } catch (error) {
      errors.add(labels);
      throw error;
    } finally {
      total.add(labels);
      duration.observe(labels, meter.secondsSince(startedAt));
    }
  };
  return {
    range: (key, options) => measure(nameRead(options), key, () => etcd.range(key, options)),
    put: (key, ...rest) => measure('update', key, () => etcd.put(key, ...rest)),
    deleteRange: (key, ...rest) => measure('delete', key, () => etcd.deleteRange(key, ...rest)),
    txn: (request) =>
      measure(nameWrite(request), request?.success?.[0]?.key ?? '', () => etcd.txn(request)),
    compact: (...args) => etcd.compact(...args),
    watch: (...args) => etcd.watch(...args),
    drain: (...args) => etcd.drain(...args),
    cancel: (...args) => etcd.cancel(...args),
    grant: (...args) => etcd.grant(...args),
  };
}

/** Has the objects of each resource counted at each scrape. */
export function countObjects(etcd: EtcdCluster, catalog: Catalog, { registry }: Meter): void {
  const count = (type: ApiResource, prefix: string) => {
    const options = { rangeEnd: prefixEnd(prefix), countOnly: true };
    const objects = etcd.hasQuorum ? etcd.range(prefix, options).count : -1;
    return [{ resource: nameType(type) }, objects] as const;
  };
  const help = 'Number of objects stored in etcd per resource, or -1 if unknown.';
  registry.gauge('apiserver_storage_objects', help, ['resource'], () => [
    ...storedTypes.map((type) => count(type, resourceKeyPrefix(type))),
    ...(etcd.hasQuorum ? catalog.customResources.stored() : []).map((type) =>
      count(type, customResourceKeyPrefix(type)),
    ),
  ]);
}

function nameType({ resource, group }: ApiResource): string {
  return group ? `${resource}.${group}` : resource;
}

/** The key comes from a learner's registry, so it can be anything. A group that people define has a dot. */
function findType(key: string): string | undefined {
  const [, , first = '', second] = String(key).split('/', 4);
  return first.includes('.') ? `${second}.${first}` : builtInNames.get(first);
}

function nameRead(options: RangeOptions | undefined): string {
  if (options?.countOnly) return 'listWithCount';
  return options?.rangeEnd ? 'list' : 'get';
}

/** etcd itself says what is wrong with a malformed request. */
function nameWrite(request: TxnRequest): string {
  if (request?.success?.[0]?.op === 'deleteRange') return 'delete';
  return request?.compare?.[0]?.than === 0 ? 'create' : 'update';
}
