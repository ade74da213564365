import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';

/** One of the two API groups that have events. */
interface EventGroup {
  /** How the official names of its tests begin. */
  readonly called: string;
  /** How the one that follows an event's life ends. */
  readonly life: string;
  /** `/api/v1` */
  readonly root: string;
  /** What the group calls the text for people. */
  readonly text: string;
  readonly make: (namespace: string) => object;
}

const [first, later] = ['2017-09-19T13:49:11.000000Z', '2017-09-19T13:49:16.000000Z'];
const common = { reason: 'Test', type: 'Normal' };

const groups: readonly EventGroup[] = [
  {
    called: 'Events',
    life: 'manage the lifecycle of an event',
    root: '/api/v1',
    text: 'message',
    make: (namespace) => ({ ...common, count: 1, involvedObject: { namespace } }),
  },
  {
    called: 'Events API',
    life: 'ensure that an event can be fetched, patched, deleted, and listed',
    root: '/apis/events.k8s.io/v1',
    text: 'note',
    make: (namespace) => ({
      ...common,
      action: 'Do',
      eventTime: later,
      regarding: { namespace },
      reportingController: 'test-controller',
      reportingInstance: 'test-node',
    }),
  },
];

async function follow(cluster: ConformanceClient, { root, text, make }: EventGroup): Promise<void> {
  const { namespace } = cluster;
  const url = `${root}/namespaces/${namespace}/events`;
  const metadata = { name: 'event-test', labels: { 'testevent-constant': namespace } };
  await cluster.request('POST', url, { metadata, ...make(namespace), [text]: 'This is a test' });
  const isListed = async (place: string) => {
    const { items } = await cluster.get(`${place}?labelSelector=testevent-constant%3D${namespace}`);
    return items.length === 1;
  };
  for (const place of [`${root}/events`, url]) cluster.expect(await isListed(place), true);

  const one = `${url}/event-test`;
  const before = await cluster.get(one);
  // In the newer group, nothing but the series can change.
  const said = text === 'message' && { message: 'patched' };
  const patch = { ...said, series: { count: 2, lastObservedTime: first } };
  const contentType = 'application/strategic-merge-patch+json';
  await cluster.request('PATCH', one, patch, { contentType });
  const patched = await cluster.get(one);
  cluster.expect(withoutTrace(patched), withoutTrace({ ...before, ...patch }));
  // An event can be replaced without knowing its version.
  const wanted = withoutTrace({ ...patched, series: { count: 100, lastObservedTime: later } });
  await cluster.request('PUT', one, wanted);
  cluster.expect(withoutTrace(await cluster.get(one)), wanted);

  await cluster.request('DELETE', one);
  for (const place of [`${root}/events`, url]) cluster.expect(await isListed(place), false);
}

/** Without what each write changes. */
function withoutTrace({ metadata, ...object }: { metadata: object }): object {
  const own = { ...metadata, resourceVersion: '', managedFields: [] };
  return { ...object, metadata: own };
}

/** Each group can select events by who has told them, in its own words. */
async function selectReporter(cluster: ConformanceClient): Promise<void> {
  const [core, own] = groups as [EventGroup, EventGroup];
  const place = `/namespaces/${cluster.namespace}/events`;
  await cluster.request('POST', `${own.root}${place}`, {
    metadata: { name: 'told' },
    ...own.make(cluster.namespace),
  });
  for (const [{ root }, field] of [
    [core, 'source'],
    [own, 'reportingController'],
  ] as const) {
    const { items } = await cluster.get(`${root}${place}?fieldSelector=${field}%3Dtest-controller`);
    cluster.expect(items.length, 1);
  }
}

/** Upstream: test/e2e/instrumentation/core_events.go and events.go. */
export const eventChecks: readonly ConformanceCheck[] = groups.flatMap((group) => [
  {
    name: `${group.called} should ${group.life}`,
    async run(cluster) {
      await follow(cluster, group);
      if (group.text === 'note') await selectReporter(cluster);
    },
  },
  {
    name: `${group.called} should delete a collection of events`,
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: `${group.root}/namespaces/${cluster.namespace}/events`,
        build: () => group.make(cluster.namespace),
      }),
  },
]);
