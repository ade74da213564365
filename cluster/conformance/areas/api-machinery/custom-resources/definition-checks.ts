import type { ConformanceCheck } from '../../../conformance-check.ts';
import { anything, define, definitions } from '../definitions.ts';

const area = 'CustomResourceDefinition resources [Privileged:ClusterAdmin]';

/** Upstream: test/e2e/apimachinery/custom_resource_definition.go and crd_watch.go. */
export const definitionChecks: readonly ConformanceCheck[] = [
  {
    name: `${area} Simple CustomResourceDefinition creating/deleting custom resource definition objects works`,
    async look(cluster) {
      const resource = await define(cluster, { versions: { v1: anything } });
      await cluster.request('DELETE', resource.url);
      await cluster.eventually(async () => (await cluster.send('GET', resource.url)).status, 404);
      await cluster.eventually(
        async () => (await cluster.send('GET', resource.at('v1'))).status,
        404,
      );
    },
  },
  {
    name: `${area} Simple CustomResourceDefinition listing custom resource definition objects works`,
    async look(cluster) {
      const labels = { 'check-list': cluster.namespace };
      const versions = { v1: anything };
      const kinds = ['One', 'Two', 'Three'];
      const made = kinds.map((kind) => define(cluster, { kind, versions, labels }));
      const resources = await Promise.all(made);
      const other = await define(cluster, { kind: 'Other', versions });
      const selected = `${definitions}?labelSelector=check-list%3D${cluster.namespace}`;
      const list = async (): Promise<string[]> => {
        const { items } = await cluster.get(selected);
        return items.map(({ spec }: { spec: { names: { kind: string } } }) => spec.names.kind);
      };
      cluster.expect((await list()).sort(), [...kinds].sort());
      await cluster.request('DELETE', selected);
      await cluster.eventually(list, []);
      for (const { url } of resources) cluster.expect((await cluster.send('GET', url)).status, 404);
      await cluster.get(other.url);
    },
  },
  {
    name: `${area} Simple CustomResourceDefinition getting/updating/patching custom resource definition status sub-resource works`,
    async look(cluster) {
      const resource = await define(cluster, { versions: { v1: anything } });
      const url = `${resource.url}/status`;
      const { spec } = await cluster.get(resource.url);
      cluster.expect((await cluster.get(url)).spec, spec);
      const updated = await cluster.update(url, ({ status }) => {
        status.conditions.push({ type: '', status: '', message: 'updated' });
      });
      const tell = (object: { status: { conditions: { message?: string }[] } }, text: string) =>
        object.status.conditions.some(({ message }) => message === text);
      cluster.expect(tell(updated, 'updated'), true);
      const value = [{ message: 'patched' }];
      const patch = [{ op: 'add', path: '/status/conditions', value }];
      const contentType = 'application/json-patch+json';
      cluster.expect(
        tell(await cluster.request('PATCH', url, patch, { contentType }), 'patched'),
        true,
      );
    },
  },
  {
    name: `${area} should include custom resource definition resources in discovery documents`,
    async look(cluster) {
      const [group, version] = ['apiextensions.k8s.io', 'v1'];
      const { groups } = await cluster.get('/apis');
      const found = groups.find(({ name }: { name: string }) => name === group);
      const groupVersion = { groupVersion: `${group}/${version}`, version };
      cluster.expect(found?.versions, [groupVersion]);
      const own = await cluster.get(`/apis/${group}`);
      cluster.expect([own.name, own.versions], [group, [groupVersion]]);
      const { resources } = await cluster.get(`/apis/${group}/${version}`);
      const names = resources.map(({ name }: { name: string }) => name);
      cluster.expect(names.includes('customresourcedefinitions'), true);
    },
  },
  {
    name: `${area} custom resource defaulting for requests and from storage works`,
    async look(cluster) {
      const text = { type: 'string' };
      const schema = { type: 'object', properties: { a: text, b: text } };
      const resource = await define(cluster, { versions: { v1: schema } });
      const create = (name: string) =>
        cluster.request('POST', resource.at('v1'), resource.make('v1', name));
      const patch = (...operations: readonly object[]) =>
        cluster.request('PATCH', resource.url, operations, {
          contentType: 'application/json-patch+json',
        });
      const show = async (name: string) => {
        const { a, b } = await cluster.get(resource.at('v1', name));
        return { a, b };
      };
      const path = (field: string) =>
        `/spec/versions/0/schema/openAPIV3Schema/properties/${field}/default`;
      cluster.expect((await create('one')).a, undefined);
      await patch({ op: 'add', path: path('a'), value: 'A' });
      await cluster.eventually(() => show('one'), { a: 'A', b: undefined });
      cluster.expect((await create('two')).a, 'A');
      const added = { op: 'add', path: path('b'), value: 'B' };
      await patch({ op: 'remove', path: path('a') }, added);
      // The default is stored in the second one only.
      await cluster.eventually(() => show('two'), { a: 'A', b: 'B' });
      cluster.expect(await show('one'), { a: undefined, b: 'B' });
    },
  },
  {
    name: 'CustomResourceDefinition Watch [Privileged:ClusterAdmin] CustomResourceDefinition Watch watch on custom resource definition objects',
    async look(cluster) {
      const resource = await define(cluster, { versions: { v1: anything } });
      const [url, names] = [resource.at('v1'), ['a', 'b']];
      const watches = await Promise.all(
        names.map((name) => cluster.watch(`${url}?fieldSelector=metadata.name%3D${name}`)),
      );
      for (const name of names) await cluster.request('POST', url, resource.make('v1', name));
      for (const name of names)
        await cluster.update(resource.at('v1', name), (object) => {
          object.dummy = 'changed';
        });
      for (const name of names) await cluster.request('DELETE', resource.at('v1', name));
      const all = ['ADDED', 'MODIFIED', 'DELETED'];
      await cluster.eventually(
        () => watches.map((each) => each.map(({ type }) => type)),
        [all, all],
      );
    },
  },
];
