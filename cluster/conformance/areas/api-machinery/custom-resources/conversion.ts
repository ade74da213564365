import type { ConformanceCheck } from '../../../conformance-check.ts';
import type { ConformanceClient, WatchEvent } from '../../../conformance-client.ts';
import { type DefinedResource, define } from '../definitions.ts';
import { startHookServer } from '../webhooks/hook-server.ts';

const area = 'CustomResourceConversionWebhook [Privileged:ClusterAdmin]';
const selectors = 'CustomResourceFieldSelectors [Privileged:ClusterAdmin]';
const text = { type: 'string' };

/** Resources whose versions differ in their fields: a webhook makes one from the other. */
export const conversionChecks: readonly ConformanceCheck[] = [
  {
    name: `${area} should be able to convert from CR v1 to CR v2`,
    async look(cluster) {
      const resource = await defineConverted(cluster, 'Converted');
      await cluster.request('POST', resource.at('v1'), resource.make('v1', 'one', place));
      cluster.expect(showPlace(await cluster.get(resource.at('v2', 'one'))), 'v2 localhost 8080');
    },
  },
  {
    name: `${area} should be able to convert a non homogeneous list of CRs`,
    async look(cluster) {
      const resource = await defineConverted(cluster, 'Mixed');
      await cluster.request('POST', resource.at('v1'), resource.make('v1', 'one', place));
      await cluster.update(resource.url, ({ spec }) => {
        for (const version of spec.versions) version.storage = version.name === 'v2';
      });
      await cluster.request('POST', resource.at('v1'), resource.make('v1', 'two', place));
      const show = async (version: string) =>
        (await cluster.get(resource.at(version))).items.map(showPlace);
      cluster.expect(await show('v1'), ['v1 localhost:8080', 'v1 localhost:8080']);
      cluster.expect(await show('v2'), ['v2 localhost 8080', 'v2 localhost 8080']);
    },
  },
  {
    name: `${selectors} CustomResourceFieldSelectors MUST list and watch custom resources matching the field selector`,
    async look(cluster) {
      const resource = await defineConverted(cluster, 'Selected');
      const select = (version: string, selector: string) =>
        `${resource.at(version)}?fieldSelector=${encodeURIComponent(selector)}`;
      const list = async (version: string, selector: string) =>
        (await cluster.get(select(version, selector))).items.map(nameOf);
      const [hosts, one, joined] = [
        await cluster.watch(select('v2', 'host=host1')),
        await cluster.watch(select('v2', 'host=host1,port=80')),
        await cluster.watch(select('v1', 'hostPort=host1:80')),
      ];
      const create = (name: string, fields: object) =>
        cluster.request('POST', resource.at('v2'), resource.make('v2', name, fields));
      await create('a', { host: 'host1', port: '80' });
      await create('b', { host: 'host1', port: '8080' });
      await create('c', { host: 'host2' });
      cluster.expect(await list('v2', 'host=host1'), ['a', 'b']);
      cluster.expect(await list('v2', 'host=host1,port=80'), ['a']);
      cluster.expect(await list('v1', 'hostPort=host1:80'), ['a']);
      cluster.expect(await list('v1', 'hostPort=host1:8080'), ['b']);
      await cluster.eventually(() => tell(hosts), ['ADDED a', 'ADDED b']);
      await cluster.request('DELETE', select('v2', 'host=host1,port=80'));
      await cluster.update(resource.at('v2', 'b'), (object) => {
        object.host = 'host2';
      });
      cluster.expect(await list('v2', 'host=host1'), []);
      await cluster.eventually(() => tell(hosts), ['ADDED a', 'ADDED b', 'DELETED a', 'DELETED b']);
      await cluster.eventually(() => tell(one), ['ADDED a', 'DELETED a']);
      await cluster.eventually(() => tell(joined), ['ADDED a', 'DELETED a']);
    },
  },
];

const place = { hostPort: 'localhost:8080' };

/** The webhook of agnhost knows this group alone, so each check has a kind of its own. */
async function defineConverted(cluster: ConformanceClient, kind: string): Promise<DefinedResource> {
  const server = await startHookServer(cluster, 'crd-conversion-webhook');
  const clientConfig = server.clientConfig('/crdconvert');
  const webhook = { clientConfig, conversionReviewVersions: ['v1', 'v1beta1'] };
  const version = (name: string, storage: boolean, fields: readonly string[]) => {
    const properties = Object.fromEntries(fields.map((field) => [field, text]));
    const selectableFields = fields.map((field) => ({ jsonPath: `.${field}` }));
    const schema = { openAPIV3Schema: { type: 'object', properties } };
    return { name, served: true, storage, schema, selectableFields };
  };
  const versions = [version('v1', true, ['hostPort']), version('v2', false, ['host', 'port'])];
  const spec = { versions, conversion: { strategy: 'Webhook', webhook } };
  return define(cluster, { group: 'stable', kind, versions: { v1: {} }, spec });
}

interface Placed {
  readonly apiVersion: string;
  readonly hostPort?: string;
  readonly host?: string;
  readonly port?: string;
}

function showPlace({ apiVersion, hostPort, host, port }: Placed): string {
  const fields = [apiVersion.split('/')[1], hostPort, host, port];
  return fields.filter((field) => field !== undefined).join(' ');
}

function nameOf({ metadata }: { metadata: { name: string } }): string {
  return metadata.name;
}

function tell(changes: readonly WatchEvent[]): string[] {
  return changes.map(({ type, object }) => `${type} ${nameOf(object)}`);
}
