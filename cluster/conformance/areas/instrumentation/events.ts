import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';

/** One of the two API groups that serve Events. */
interface EventGroup {
  /** The start of upstream's test names for this group. */
  readonly namePrefix: string;
  /** The end of the name of upstream's lifecycle test. */
  readonly lifecycleTestName: string;
  /** For example, `/api/v1`. */
  readonly basePath: string;
  /** The field that holds the human-readable message. */
  readonly messageField: string;
  readonly makeEvent: (namespace: string) => object;
}

const earlierTime = '2017-09-19T13:49:11.000000Z';
const laterTime = '2017-09-19T13:49:16.000000Z';
const commonFields = { reason: 'Test', type: 'Normal' };

const groups: readonly EventGroup[] = [
  {
    namePrefix: 'Events',
    lifecycleTestName: 'manage the lifecycle of an event',
    basePath: '/api/v1',
    messageField: 'message',
    makeEvent: (namespace) => ({ ...commonFields, count: 1, involvedObject: { namespace } }),
  },
  {
    namePrefix: 'Events API',
    lifecycleTestName: 'ensure that an event can be fetched, patched, deleted, and listed',
    basePath: '/apis/events.k8s.io/v1',
    messageField: 'note',
    makeEvent: (namespace) => ({
      ...commonFields,
      action: 'Do',
      eventTime: laterTime,
      regarding: { namespace },
      reportingController: 'test-controller',
      reportingInstance: 'test-node',
    }),
  },
];

async function verifyEventLifecycle(
  cluster: ConformanceClient,
  { basePath, messageField, makeEvent }: EventGroup,
): Promise<void> {
  const { namespace } = cluster;
  const url = `${basePath}/namespaces/${namespace}/events`;
  const metadata = { name: 'event-test', labels: { 'testevent-constant': namespace } };
  await cluster.request('POST', url, {
    metadata,
    ...makeEvent(namespace),
    [messageField]: 'This is a test',
  });
  const isListed = async (listUrl: string) => {
    const { items } = await cluster.get(
      `${listUrl}?labelSelector=testevent-constant%3D${namespace}`,
    );
    return items.length === 1;
  };
  for (const listUrl of [`${basePath}/events`, url]) cluster.expect(await isListed(listUrl), true);

  const eventUrl = `${url}/event-test`;
  const before = await cluster.get(eventUrl);
  // In events.k8s.io, only `series` is mutable.
  const messagePatch = messageField === 'message' && { message: 'patched' };
  const patch = { ...messagePatch, series: { count: 2, lastObservedTime: earlierTime } };
  await cluster.strategicPatch(eventUrl, patch);
  const patched = await cluster.get(eventUrl);
  cluster.expect(withoutWriteMetadata(patched), withoutWriteMetadata({ ...before, ...patch }));
  // An Event can be replaced without a resourceVersion.
  const replacement = withoutWriteMetadata({
    ...patched,
    series: { count: 100, lastObservedTime: laterTime },
  });
  await cluster.request('PUT', eventUrl, replacement);
  cluster.expect(withoutWriteMetadata(await cluster.get(eventUrl)), replacement);

  await cluster.request('DELETE', eventUrl);
  for (const listUrl of [`${basePath}/events`, url]) cluster.expect(await isListed(listUrl), false);
}

/** Clears the metadata that every write changes. */
function withoutWriteMetadata({ metadata, ...object }: { metadata: object }): object {
  const cleared = { ...metadata, resourceVersion: '', managedFields: [] };
  return { ...object, metadata: cleared };
}

/** Verifies that both groups can select Events by reporter, each with its own field name. */
async function verifyReporterSelector(cluster: ConformanceClient): Promise<void> {
  const [coreGroup, eventsGroup] = groups as [EventGroup, EventGroup];
  const path = `/namespaces/${cluster.namespace}/events`;
  await cluster.request('POST', `${eventsGroup.basePath}${path}`, {
    metadata: { name: 'told' },
    ...eventsGroup.makeEvent(cluster.namespace),
  });
  for (const [{ basePath }, field] of [
    [coreGroup, 'source'],
    [eventsGroup, 'reportingController'],
  ] as const) {
    const { items } = await cluster.get(
      `${basePath}${path}?fieldSelector=${field}%3Dtest-controller`,
    );
    cluster.expect(items.length, 1);
  }
}

/** Upstream: test/e2e/instrumentation/core_events.go and events.go. */
export const eventChecks: readonly ConformanceCheck[] = groups.flatMap((group) => [
  {
    name: `${group.namePrefix} should ${group.lifecycleTestName}`,
    async run(cluster) {
      await verifyEventLifecycle(cluster, group);
      if (group.messageField === 'note') await verifyReporterSelector(cluster);
    },
  },
  {
    name: `${group.namePrefix} should delete a collection of events`,
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: `${group.basePath}/namespaces/${cluster.namespace}/events`,
        build: () => group.makeEvent(cluster.namespace),
      }),
  },
]);
