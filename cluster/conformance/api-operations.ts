import { nameOf } from '../diagnosis/objects.ts';
import type { ConformanceClient } from './conformance-client.ts';

/** Describes the resource that `verifyApiOperations` tests. */
export interface ApiOperationsOptions {
  /** The collection's URL, such as `cluster.url('ingresses')`. */
  readonly url: string;
  /** The objects' names in sorted order, for a resource whose names have a special format. */
  readonly names?: readonly [string, string, string];
  /** Builds an object with the given name. */
  readonly build: (name: string) => object;
  /** A merge patch for the status. Omitted if the resource has no status. */
  readonly status?: object;
  /** True if the status subresource ignores annotations that are sent along with the status. */
  readonly statusIgnoresMetadata?: boolean;
}

const labelKey = 'operations';

/**
 * Covers what most conformance tests named `... API operations` require: the resource appears in
 * discovery, and its objects can be created, read, listed, watched, patched, replaced and deleted,
 * both individually and as a collection.
 */
export async function verifyApiOperations(
  cluster: ConformanceClient,
  { url, names, build, status, statusIgnoresMetadata = false }: ApiOperationsOptions,
): Promise<void> {
  const { namespace } = cluster;
  const [first, second, third] = names ?? [`${namespace}-a`, `${namespace}-b`, `${namespace}-c`];
  const selectorUrl = `${url}?labelSelector=${labelKey}%3D${namespace}`;
  await verifyDiscovery(cluster, url);
  const { metadata } = await cluster.get(selectorUrl);
  const events = await cluster.watch(`${selectorUrl}&resourceVersion=${metadata.resourceVersion}`);
  for (const name of [first, second, third])
    await cluster.request('POST', url, withNameAndLabel(build(name), name, namespace));
  const listNames = async () => (await cluster.get(selectorUrl)).items.map(nameOf);
  cluster.expect(await listNames(), [first, second, third]);

  const patch = { metadata: { annotations: { patched: 'true' } } };
  await cluster.request('PATCH', `${url}/${first}`, patch);
  const updated = await cluster.update(`${url}/${first}`, ({ metadata: { annotations } }) => {
    cluster.expect(annotations?.patched, 'true');
    annotations.updated = 'true';
  });
  cluster.expect(updated.metadata.annotations?.updated, 'true');
  if (status)
    await verifyStatusOperations(cluster, `${url}/${first}/status`, status, statusIgnoresMetadata);

  await cluster.request('DELETE', `${url}/${first}`);
  await cluster.eventually(listNames, [second, third]);
  await cluster.request('DELETE', selectorUrl);
  await cluster.eventually(listNames, []);
  for (const type of ['ADDED', 'MODIFIED', 'DELETED'])
    await cluster.eventually(() => events.some((event) => event.type === type), true, 10);
}

async function verifyStatusOperations(
  cluster: ConformanceClient,
  url: string,
  status: object,
  ignoresMetadata: boolean,
): Promise<void> {
  const patched = await cluster.request('PATCH', url, {
    metadata: { annotations: { 'patched-status': 'true' } },
    status,
  });
  cluster.expect(
    patched.metadata.annotations?.['patched-status'],
    ignoresMetadata ? undefined : 'true',
  );
  for (const [field, value] of Object.entries(status)) cluster.expect(patched.status[field], value);
  await cluster.update(url, () => {});
}

/**
 * Verifies that `/apis` lists the group, the group lists the version, and the version lists the
 * resource.
 */
async function verifyDiscovery(cluster: ConformanceClient, url: string): Promise<void> {
  const [, group, version] = /^\/apis\/([^/]+)\/([^/]+)\//.exec(url) ?? [];
  const resource = url.split('/').at(-1);
  const versionUrl = group ? `/apis/${group}/${version}` : '/api/v1';
  if (group) {
    const { groups } = await cluster.get('/apis');
    cluster.expect(groups.filter((each: { name: string }) => each.name === group).length, 1);
    const { versions } = await cluster.get(`/apis/${group}`);
    cluster.expect(
      versions.some((each: { version: string }) => each.version === version),
      true,
    );
  }
  const { resources } = await cluster.get(versionUrl);
  cluster.expect(
    resources.some((each: { name: string }) => each.name === resource),
    true,
  );
}

function withNameAndLabel(object: object, name: string, value: string): object {
  const { metadata } = object as { metadata?: { labels?: object } };
  const labels = { ...metadata?.labels, [labelKey]: value };
  return { ...object, metadata: { ...metadata, name, labels } };
}
