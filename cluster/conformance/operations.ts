import type { CheckedCluster } from './checked-cluster.ts';

/** A resource whose operations are tried one after the other. */
export interface Operated {
  /** Where its objects are: `cluster.url('ingresses')`. */
  readonly url: string;
  /** Makes an object with this name. */
  readonly make: (name: string) => object;
  /** A merge patch of its status; absent where it has none. */
  readonly status?: object;
  /** True where annotations that are sent along with a status are not stored. */
  readonly isStatusAlone?: boolean;
}

const label = 'operations';

/**
 * What most official tests named `... API operations` ask for: the resource can be discovered, and its objects can be made, read,
 * listed, watched, patched, replaced and deleted, one by one and all at once.
 */
export async function tryOperations(
  cluster: CheckedCluster,
  { url, make, status, isStatusAlone = false }: Operated,
): Promise<void> {
  const { namespace } = cluster;
  const [first, second, third] = ['a', 'b', 'c'].map((end) => `${namespace}-${end}`) as [
    string,
    string,
    string,
  ];
  const mine = `${url}?labelSelector=${label}%3D${namespace}`;
  await discover(cluster, url);
  const { metadata } = await cluster.get(mine);
  const changes = await cluster.watch(`${mine}&resourceVersion=${metadata.resourceVersion}`);
  for (const name of [first, second, third])
    await cluster.do('POST', url, labelled(make(name), name, namespace));
  const names = async () =>
    // biome-ignore lint/suspicious/noExplicitAny: objects of any kind.
    (await cluster.get(mine)).items.map((item: any) => item.metadata.name);
  cluster.expect(await names(), [first, second, third]);

  const change = { metadata: { annotations: { patched: 'true' } } };
  await cluster.do('PATCH', `${url}/${first}`, change);
  const updated = await cluster.change(`${url}/${first}`, ({ metadata: { annotations } }) => {
    cluster.expect(annotations?.patched, 'true');
    annotations.updated = 'true';
  });
  cluster.expect(updated.metadata.annotations?.updated, 'true');
  if (status) await tryStatus(cluster, `${url}/${first}/status`, status, isStatusAlone);

  await cluster.do('DELETE', `${url}/${first}`);
  await cluster.await(names, [second, third]);
  await cluster.do('DELETE', mine);
  await cluster.await(names, []);
  for (const type of ['ADDED', 'MODIFIED', 'DELETED'])
    await cluster.await(() => changes.some((seen) => seen.type === type), true, 10);
}

async function tryStatus(
  cluster: CheckedCluster,
  url: string,
  status: object,
  isAlone: boolean,
): Promise<void> {
  const patched = await cluster.do('PATCH', url, {
    metadata: { annotations: { 'patched-status': 'true' } },
    status,
  });
  cluster.expect(patched.metadata.annotations?.['patched-status'], isAlone ? undefined : 'true');
  for (const [field, value] of Object.entries(status)) cluster.expect(patched.status[field], value);
  await cluster.change(url, () => {});
}

/** `/apis` names the group, the group its version, and the version the resource. */
async function discover(cluster: CheckedCluster, url: string): Promise<void> {
  const [, group, version] = /^\/apis\/([^/]+)\/([^/]+)\//.exec(url) ?? [];
  const resource = url.split('/').at(-1);
  const root = group ? `/apis/${group}/${version}` : '/api/v1';
  if (group) {
    const { groups } = await cluster.get('/apis');
    cluster.expect(groups.filter((each: { name: string }) => each.name === group).length, 1);
    const { versions } = await cluster.get(`/apis/${group}`);
    cluster.expect(
      versions.some((each: { version: string }) => each.version === version),
      true,
    );
  }
  const { resources } = await cluster.get(root);
  cluster.expect(
    resources.some((each: { name: string }) => each.name === resource),
    true,
  );
}

function labelled(object: object, name: string, value: string): object {
  const { metadata } = object as { metadata?: { labels?: object } };
  const labels = { ...metadata?.labels, [label]: value };
  return { ...object, metadata: { ...metadata, name, labels } };
}
