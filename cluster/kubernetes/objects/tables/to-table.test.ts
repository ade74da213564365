import { apiResources, type Stored } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { toTable } from './to-table.ts';

const now = Date.UTC(2025, 0, 1, 0, 5);
const metadata = {
  name: 'a',
  uid: '1',
  resourceVersion: '7',
  creationTimestamp: '2025-01-01T00:00:00Z',
};

describe('toTable', () => {
  it("returns columns, cells and objects in the API's format", () => {
    const account = { metadata, secrets: [] };
    const table = toTable(apiResources.serviceaccounts, [account], {
      now,
      includeObject: 'Metadata',
      resourceVersion: '9',
      continue: 'next',
    });
    expect(table).toEqual({
      kind: 'Table',
      apiVersion: 'meta.k8s.io/v1',
      metadata: { resourceVersion: '9', continue: 'next' },
      columnDefinitions: [
        { name: 'Name', type: 'string', format: 'name', description: '', priority: 0 },
        { name: 'Secrets', type: 'string', format: '', description: '', priority: 0 },
        { name: 'Age', type: 'string', format: '', description: '', priority: 0 },
      ],
      rows: [
        {
          cells: ['a', 0, '5m'],
          object: { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata },
        },
      ],
    });
  });

  it('shows the desired and available replicas of a Scale', () => {
    const scale = { metadata, spec: { replicas: 3 }, status: { replicas: 2 } };
    const type = { ...apiResources.deployments, kind: 'Scale' };
    const { columnDefinitions, rows } = toTable(type, [scale], { now, includeObject: 'None' });
    const names = columnDefinitions.map(({ name }) => name);
    expect([names, rows[0]?.cells]).toEqual([
      ['Name', 'Desired', 'Available', 'Age'],
      ['a', 3, 2, '5m'],
    ]);
  });

  it('embeds the full object or nothing, depending on includeObject', () => {
    const configMap = { metadata, data: {} };
    const show = (includeObject: 'None' | 'Object') =>
      toTable(apiResources.configmaps, [configMap], { now, includeObject }).rows[0]?.object;
    expect(show('Object')).toEqual({ apiVersion: 'v1', kind: 'ConfigMap', ...configMap });
    expect(show('None')).toBeNull();
  });

  it("marks a finished Pod's row as Completed", () => {
    const pod = { metadata, status: { phase: 'Succeeded' } };
    const { rows } = toTable(apiResources.pods, [pod], { now, includeObject: 'None' });
    expect(rows[0]?.conditions).toMatchObject([{ type: 'Completed', reason: 'Succeeded' }]);
  });
});

describe('toTable with a custom resource', () => {
  const cups = {
    resource: 'cups',
    kind: 'Cup',
    namespaced: true,
    group: 'example.com',
    version: 'v1',
    apiVersion: 'example.com/v1',
  };
  const cup = {
    metadata: { ...metadata, labels: { 'example.com/size': 'L' } },
    spec: { size: 2.5, full: true, tags: ['a', 'b'], washed: '2025-01-01T00:02:00Z' },
    status: { conditions: [{ type: 'Clean', status: 'True' }] },
  };
  const show = (type: string, jsonPath: string) => {
    const printerColumns = [{ name: 'X', type, jsonPath }];
    const items: Stored[] = [cup];
    return toTable(cups, items, { now, includeObject: 'None', printerColumns }).rows[0]?.cells[1];
  };

  it.each([
    ['string', '.spec.size', '2.5'],
    ['string', '.spec.tags', '["a","b"]'],
    ['string', '.spec.tags[1]', 'b'],
    ['string', '.status.conditions[?(@.type=="Clean")].status', 'True'],
    ['string', ".metadata.labels['example.com/size']", 'L'],
    ['string', '.metadata.labels.example\\.com/size', 'L'],
    ['string', '.spec.missing.deeper', null],
    ['integer', '.spec.size', 2],
    ['number', '.spec.size', 2.5],
    ['integer', '.spec.full', null],
    ['boolean', '.spec.full', true],
    ['date', '.spec.washed', '3m'],
    ['date', '.spec.tags[0]', '<invalid>'],
  ])('evaluates a %s column at %s', (type, jsonPath, cell) => {
    expect(show(type, jsonPath)).toBe(cell);
  });

  it('shows the name and age if the CRD defines no columns', () => {
    expect(toTable(cups, [cup], { now, includeObject: 'None' }).rows[0]?.cells).toEqual([
      'a',
      '5m',
    ]);
  });
});
