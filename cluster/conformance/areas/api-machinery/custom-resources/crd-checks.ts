import type { ConformanceCheck } from '../../../conformance-check.ts';
import { crdsUrl, createCrd, permissiveSchema } from '../crds.ts';

const prefix = 'CustomResourceDefinition resources [Privileged:ClusterAdmin]';

/** Upstream: test/e2e/apimachinery/custom_resource_definition.go and crd_watch.go. */
export const crdChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} Simple CustomResourceDefinition creating/deleting custom resource definition objects works`,
    async run(cluster) {
      const crd = await createCrd(cluster, { versions: { v1: permissiveSchema } });
      await cluster.request('DELETE', crd.url);
      await cluster.waitForStatusCode(crd.url, 404);
      await cluster.waitForStatusCode(crd.objectUrl('v1'), 404);
    },
  },
  {
    name: `${prefix} Simple CustomResourceDefinition listing custom resource definition objects works`,
    async run(cluster) {
      const labels = { 'check-list': cluster.namespace };
      const versions = { v1: permissiveSchema };
      const kinds = ['One', 'Two', 'Three'];
      const creations = kinds.map((kind) => createCrd(cluster, { kind, versions, labels }));
      const resources = await Promise.all(creations);
      const other = await createCrd(cluster, { kind: 'Other', versions });
      const selectorUrl = `${crdsUrl}?labelSelector=check-list%3D${cluster.namespace}`;
      const listKinds = async (): Promise<string[]> => {
        const { items } = await cluster.get(selectorUrl);
        return items.map(({ spec }: { spec: { names: { kind: string } } }) => spec.names.kind);
      };
      cluster.expect((await listKinds()).sort(), [...kinds].sort());
      await cluster.request('DELETE', selectorUrl);
      await cluster.eventually(listKinds, []);
      for (const { url } of resources) cluster.expect((await cluster.send('GET', url)).status, 404);
      await cluster.get(other.url);
    },
  },
  {
    name: `${prefix} Simple CustomResourceDefinition getting/updating/patching custom resource definition status sub-resource works`,
    async run(cluster) {
      const crd = await createCrd(cluster, { versions: { v1: permissiveSchema } });
      const url = `${crd.url}/status`;
      const { spec } = await cluster.get(crd.url);
      cluster.expect((await cluster.get(url)).spec, spec);
      const updated = await cluster.update(url, ({ status }) => {
        status.conditions.push({ type: '', status: '', message: 'updated' });
      });
      const hasConditionMessage = (
        object: { status: { conditions: { message?: string }[] } },
        text: string,
      ) => object.status.conditions.some(({ message }) => message === text);
      cluster.expect(hasConditionMessage(updated, 'updated'), true);
      const value = [{ message: 'patched' }];
      const operation = { op: 'add', path: '/status/conditions', value };
      const patched = await cluster.jsonPatch(url, operation);
      cluster.expect(hasConditionMessage(patched, 'patched'), true);
    },
  },
  {
    name: `${prefix} should include custom resource definition resources in discovery documents`,
    async run(cluster) {
      const group = 'apiextensions.k8s.io';
      const version = 'v1';
      const { groups } = await cluster.get('/apis');
      const found = groups.find(({ name }: { name: string }) => name === group);
      const groupVersion = { groupVersion: `${group}/${version}`, version };
      cluster.expect(found?.versions, [groupVersion]);
      const apiGroup = await cluster.get(`/apis/${group}`);
      cluster.expect([apiGroup.name, apiGroup.versions], [group, [groupVersion]]);
      const { resources } = await cluster.get(`/apis/${group}/${version}`);
      const names = resources.map(({ name }: { name: string }) => name);
      cluster.expect(names.includes('customresourcedefinitions'), true);
    },
  },
  {
    name: `${prefix} custom resource defaulting for requests and from storage works`,
    async run(cluster) {
      const text = { type: 'string' };
      const schema = { type: 'object', properties: { a: text, b: text } };
      const crd = await createCrd(cluster, { versions: { v1: schema } });
      const create = (name: string) =>
        cluster.request('POST', crd.objectUrl('v1'), crd.makeObject('v1', name));
      const getFields = async (name: string) => {
        const { a, b } = await cluster.get(crd.objectUrl('v1', name));
        return { a, b };
      };
      const defaultPath = (field: string) =>
        `/spec/versions/0/schema/openAPIV3Schema/properties/${field}/default`;
      cluster.expect((await create('one')).a, undefined);
      await cluster.jsonPatch(crd.url, { op: 'add', path: defaultPath('a'), value: 'A' });
      await cluster.eventually(() => getFields('one'), { a: 'A', b: undefined });
      cluster.expect((await create('two')).a, 'A');
      const added = { op: 'add', path: defaultPath('b'), value: 'B' };
      await cluster.jsonPatch(crd.url, { op: 'remove', path: defaultPath('a') }, added);
      // Only the second object was stored with the default for `a`.
      await cluster.eventually(() => getFields('two'), { a: 'A', b: 'B' });
      cluster.expect(await getFields('one'), { a: undefined, b: 'B' });
    },
  },
  {
    name: 'CustomResourceDefinition Watch [Privileged:ClusterAdmin] CustomResourceDefinition Watch watch on custom resource definition objects',
    async run(cluster) {
      const crd = await createCrd(cluster, { versions: { v1: permissiveSchema } });
      const url = crd.objectUrl('v1');
      const names = ['a', 'b'];
      const watches = await Promise.all(
        names.map((name) => cluster.watch(`${url}?fieldSelector=metadata.name%3D${name}`)),
      );
      for (const name of names) await cluster.request('POST', url, crd.makeObject('v1', name));
      for (const name of names)
        await cluster.update(crd.objectUrl('v1', name), (object) => {
          object.dummy = 'changed';
        });
      for (const name of names) await cluster.request('DELETE', crd.objectUrl('v1', name));
      const expectedTypes = ['ADDED', 'MODIFIED', 'DELETED'];
      await cluster.eventually(
        () => watches.map((events) => events.map(({ type }) => type)),
        [expectedTypes, expectedTypes],
      );
    },
  },
];
