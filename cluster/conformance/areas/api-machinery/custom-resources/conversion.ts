import { nameOf } from '../../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient, WatchEvent } from '../../../conformance-client.ts';
import { createCrd, type TestCrd } from '../crds.ts';
import { startWebhookServer } from '../webhooks/webhook-server.ts';

const prefix = 'CustomResourceConversionWebhook [Privileged:ClusterAdmin]';
const fieldSelectorPrefix = 'CustomResourceFieldSelectors [Privileged:ClusterAdmin]';
const stringSchema = { type: 'string' };

/**
 * Checks for CRDs whose versions have different fields, with a webhook that converts between them.
 */
export const conversionChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} should be able to convert from CR v1 to CR v2`,
    async run(cluster) {
      const crd = await createConvertibleCrd(cluster, 'Converted');
      await cluster.request('POST', crd.objectUrl('v1'), crd.makeObject('v1', 'one', v1Fields));
      cluster.expect(
        formatHostPort(await cluster.get(crd.objectUrl('v2', 'one'))),
        'v2 localhost 8080',
      );
    },
  },
  {
    name: `${prefix} should be able to convert a non homogeneous list of CRs`,
    async run(cluster) {
      const crd = await createConvertibleCrd(cluster, 'Mixed');
      await cluster.request('POST', crd.objectUrl('v1'), crd.makeObject('v1', 'one', v1Fields));
      await cluster.update(crd.url, ({ spec }) => {
        for (const version of spec.versions) version.storage = version.name === 'v2';
      });
      await cluster.request('POST', crd.objectUrl('v1'), crd.makeObject('v1', 'two', v1Fields));
      const listAddresses = async (version: string) =>
        (await cluster.get(crd.objectUrl(version))).items.map(formatHostPort);
      cluster.expect(await listAddresses('v1'), ['v1 localhost:8080', 'v1 localhost:8080']);
      cluster.expect(await listAddresses('v2'), ['v2 localhost 8080', 'v2 localhost 8080']);
    },
  },
  {
    name: `${fieldSelectorPrefix} CustomResourceFieldSelectors MUST list and watch custom resources matching the field selector`,
    async run(cluster) {
      const crd = await createConvertibleCrd(cluster, 'Selected');
      const selectorUrl = (version: string, selector: string) =>
        `${crd.objectUrl(version)}?fieldSelector=${encodeURIComponent(selector)}`;
      const list = async (version: string, selector: string) =>
        (await cluster.get(selectorUrl(version, selector))).items.map(nameOf);
      const hostEvents = await cluster.watch(selectorUrl('v2', 'host=host1'));
      const hostAndPortEvents = await cluster.watch(selectorUrl('v2', 'host=host1,port=80'));
      const v1Events = await cluster.watch(selectorUrl('v1', 'hostPort=host1:80'));
      const create = (name: string, fields: object) =>
        cluster.request('POST', crd.objectUrl('v2'), crd.makeObject('v2', name, fields));
      await create('a', { host: 'host1', port: '80' });
      await create('b', { host: 'host1', port: '8080' });
      await create('c', { host: 'host2' });
      cluster.expect(await list('v2', 'host=host1'), ['a', 'b']);
      cluster.expect(await list('v2', 'host=host1,port=80'), ['a']);
      cluster.expect(await list('v1', 'hostPort=host1:80'), ['a']);
      cluster.expect(await list('v1', 'hostPort=host1:8080'), ['b']);
      await cluster.eventually(() => formatEvents(hostEvents), ['ADDED a', 'ADDED b']);
      await cluster.request('DELETE', selectorUrl('v2', 'host=host1,port=80'));
      await cluster.update(crd.objectUrl('v2', 'b'), (object) => {
        object.host = 'host2';
      });
      cluster.expect(await list('v2', 'host=host1'), []);
      await cluster.eventually(
        () => formatEvents(hostEvents),
        ['ADDED a', 'ADDED b', 'DELETED a', 'DELETED b'],
      );
      await cluster.eventually(() => formatEvents(hostAndPortEvents), ['ADDED a', 'DELETED a']);
      await cluster.eventually(() => formatEvents(v1Events), ['ADDED a', 'DELETED a']);
    },
  },
];

const v1Fields = { hostPort: 'localhost:8080' };

/**
 * Creates a CRD with a conversion webhook. agnhost's webhook only supports the group
 * `stable.example.com`, so each check uses its own kind.
 */
async function createConvertibleCrd(cluster: ConformanceClient, kind: string): Promise<TestCrd> {
  const server = await startWebhookServer(cluster, 'crd-conversion-webhook');
  const clientConfig = server.clientConfig('/crdconvert');
  const webhook = { clientConfig, conversionReviewVersions: ['v1', 'v1beta1'] };
  const makeVersion = (name: string, storage: boolean, fields: readonly string[]) => {
    const properties = Object.fromEntries(fields.map((field) => [field, stringSchema]));
    const selectableFields = fields.map((field) => ({ jsonPath: `.${field}` }));
    const schema = { openAPIV3Schema: { type: 'object', properties } };
    return { name, served: true, storage, schema, selectableFields };
  };
  const versions = [
    makeVersion('v1', true, ['hostPort']),
    makeVersion('v2', false, ['host', 'port']),
  ];
  const spec = { versions, conversion: { strategy: 'Webhook', webhook } };
  return createCrd(cluster, { group: 'stable', kind, versions: { v1: {} }, spec });
}

interface HostPortObject {
  readonly apiVersion: string;
  readonly hostPort?: string;
  readonly host?: string;
  readonly port?: string;
}

function formatHostPort({ apiVersion, hostPort, host, port }: HostPortObject): string {
  const fields = [apiVersion.split('/')[1], hostPort, host, port];
  return fields.filter((field) => field !== undefined).join(' ');
}

function formatEvents(events: readonly WatchEvent[]): string[] {
  return events.map(({ type, object }) => `${type} ${nameOf(object)}`);
}
