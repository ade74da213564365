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

type GroupResource = Pick<ApiResource, 'group' | 'resource'>;

const storedTypes = builtInResources.filter((each) => each.isStored && !each.otherVersion);
const builtInTypes = new Map(
  storedTypes.map(({ group, resource }) => [resource, { group, resource }]),
);

/**
 * Wraps the apiserver's etcd client to record metrics for its requests about objects.
 * Upstream: apiserver v0.34, pkg/storage/etcd3/metrics.
 */
export function instrumentEtcd(etcd: LeasingStore, meter: Meter): LeasingStore {
  const { registry } = meter;
  const labelNames = ['operation', 'group', 'resource'] as const;
  const total = registry.counter(
    'etcd_requests_total',
    'Requests from the apiserver to etcd.',
    labelNames,
  );
  const errors = registry.counter(
    'etcd_request_errors_total',
    'Failed requests to etcd.',
    labelNames,
  );
  const duration = registry.histogram(
    'etcd_request_duration_seconds',
    'Latency of requests to etcd, in seconds.',
    labelNames,
    requestBuckets,
  );
  const measure = <T>(operation: string, key: string, call: () => T): T => {
    const type = findType(key);
    if (!type) return call();
    const labels = { operation, ...type };
    const startedAt = meter.now();
    try {
      return call();
    } catch (error) {
      errors.add(labels);
      throw error;
    } finally {
      total.add(labels);
      duration.observe(labels, meter.secondsSince(startedAt));
    }
  };
  return {
    range: (key, options) =>
      measure(getReadOperation(options), key, () => etcd.range(key, options)),
    put: (key, ...rest) => measure('update', key, () => etcd.put(key, ...rest)),
    deleteRange: (key, ...rest) => measure('delete', key, () => etcd.deleteRange(key, ...rest)),
    txn: (request) =>
      measure(getWriteOperation(request), request?.success?.[0]?.key ?? '', () =>
        etcd.txn(request),
      ),
    compact: (...args) => etcd.compact(...args),
    watch: (...args) => etcd.watch(...args),
    drain: (...args) => etcd.drain(...args),
    cancel: (...args) => etcd.cancel(...args),
    grant: (...args) => etcd.grant(...args),
  };
}

/** Registers gauges that count the stored objects of each resource on every scrape. */
export function registerObjectCounts(
  etcd: EtcdCluster,
  catalog: Catalog,
  { registry }: Meter,
): void {
  const count = ({ group, resource }: ApiResource, prefix: string) => {
    const options = { rangeEnd: prefixEnd(prefix), countOnly: true };
    const objects = etcd.hasQuorum ? etcd.range(prefix, options).count : -1;
    return [{ group, resource }, objects] as const;
  };
  const help = 'Number of objects stored in etcd per resource, or -1 if unknown.';
  const countAll = () => [
    ...storedTypes.map((type) => count(type, resourceKeyPrefix(type))),
    ...(etcd.hasQuorum ? catalog.customResources.stored() : []).map((type) =>
      count(type, customResourceKeyPrefix(type)),
    ),
  ];
  registry.gauge('apiserver_resource_objects', help, ['group', 'resource'], countAll);
  // The deprecated name, which most dashboards still use.
  registry.gauge('apiserver_storage_objects', help, ['resource'], () =>
    countAll().map(([type, objects]) => [{ resource: formatResourceName(type) }, objects]),
  );
}

/**
 * Registers gauges for the size of the largest member's database. Those that start with `etcd_`
 * come from etcd's own port in a real cluster. Upstream: etcd 3.4, mvcc/metrics.go.
 */
export function registerDatabaseSize(etcd: EtcdCluster, { registry }: Meter): void {
  const largest = (field: 'dbSize' | 'dbSizeInUse') =>
    Math.max(0, ...etcd.status.map((member) => member[field]));
  const gauge = (name: string, help: string, read: () => number) =>
    registry.gauge(name, help, [], () => [[{}, read()]]);
  const fileHelp = "Size of etcd's database file, in bytes.";
  registry.gauge('apiserver_storage_size_bytes', fileHelp, ['storage_cluster_id'], () => [
    [{ storage_cluster_id: 'etcd-0' }, largest('dbSize')],
  ]);
  gauge('etcd_mvcc_db_total_size_in_bytes', fileHelp, () => largest('dbSize'));
  gauge(
    'etcd_mvcc_db_total_size_in_use_in_bytes',
    'How much of that file holds keys and their old versions, in bytes.',
    () => largest('dbSizeInUse'),
  );
  gauge(
    'etcd_server_quota_backend_bytes',
    'The file size at which etcd raises the NOSPACE alarm, in bytes.',
    () => etcd.quota.bytes,
  );
}

function formatResourceName({ resource, group }: GroupResource): string {
  return group ? `${resource}.${group}` : resource;
}

/**
 * Returns the resource of a key. The key comes from the learner's registry, so it can be
 * anything. Custom resource groups contain a dot.
 */
function findType(key: string): GroupResource | undefined {
  const [, , first = '', second = ''] = String(key).split('/', 4);
  return first.includes('.') ? { group: first, resource: second } : builtInTypes.get(first);
}

function getReadOperation(options: RangeOptions | undefined): string {
  if (options?.countOnly) return 'listWithCount';
  return options?.rangeEnd ? 'list' : 'get';
}

/** Tolerates a malformed request, so that etcd itself reports the error. */
function getWriteOperation(request: TxnRequest): string {
  if (request?.success?.[0]?.op === 'deleteRange') return 'delete';
  return request?.compare?.[0]?.than === 0 ? 'create' : 'update';
}
