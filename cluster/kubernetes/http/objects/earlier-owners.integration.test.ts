import { readFileSync } from 'node:fs';
import type { Stored } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { TestApi, type TestResponse } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();

const prefixes: Readonly<Record<string, string>> = {
  CustomResourceDefinition: 'customresourcedefinitions',
  Deployment: 'deployments/default',
  Kite: 'example.org/kites/default',
};

/** Objects from 0.13.0, which ignored a CRD's list and map types and gave a status no owners. */
const log = readFileSync(new URL('../testing/owners-0.13.0.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line, i) => {
    const { kind = '', metadata } = JSON.parse(line) as Stored;
    const put = { op: 'put', key: `/registry/${prefixes[kind]}/${metadata.name}`, value: line };
    const request = { compare: [], success: [put], failure: [] };
    return JSON.stringify({ index: i + 1, term: 1, write: { call: 'txn', request } });
  });

let api: TestApi;
beforeEach(() => {
  api = new TestApi(new TestCluster(parts, testAccess, undefined, { snapshot: [], log }));
});

function apply(url: string, manager: string, object: object): TestResponse {
  const contentType = 'application/apply-patch+yaml';
  return api.request('PATCH', `${url}?fieldManager=${manager}`, object, { contentType });
}

function applyKite(path: string, manager: string, fields: object): TestResponse {
  const metadata = { name: path.split('/')[0] };
  const kite = { apiVersion: 'example.org/v1', kind: 'Kite', metadata, ...fields };
  return apply(`/apis/example.org/v1/namespaces/default/kites/${path}`, manager, kite);
}

describe('a custom object from 0.13.0', () => {
  const silk = { material: 'silk' };
  const spec = {
    tails: [{ name: 'a' }, { name: 'b' }],
    tags: ['x', 'y'],
    knots: { top: 'bow' },
    lines: { left: silk, right: silk },
  };

  it('can be applied again by each of its managers, without a change to its spec', () => {
    const before = api.request('GET', '/apis/example.org/v1/namespaces/default/kites/red');
    const unchanged = { code: 200, spec: before.spec, metadata: { generation: 2 } };
    expect(applyKite('red', 'wind', { spec })).toMatchObject(unchanged);
    const others = { color: 'red', knots: { bottom: 'reef' } };
    expect(applyKite('red', 'hand', { spec: others })).toMatchObject(unchanged);
    expect(applyKite('red', 'wind', { spec })).toMatchObject(unchanged);
  });

  it.each([false, true])('loses what its manager omits (after another write: %s)', (isWritten) => {
    if (isWritten) expect(applyKite('red', 'sky', { spec: { tags: ['z'] } }).code).toBe(200);
    const fewer = { tails: [{ name: 'b' }], tags: ['y'], lines: { left: silk } };
    expect(applyKite('red', 'wind', { spec: fewer }).spec).toEqual({
      tails: [{ name: 'b', length: 1 }],
      tags: isWritten ? ['y', 'z'] : ['y'],
      lines: { left: silk },
      color: 'red',
      knots: { bottom: 'reef' },
    });
  });

  it('keeps the items of a list that another manager shares', () => {
    expect(applyKite('blue', 'wind', { spec: { tags: ['x'] } }).spec).toEqual({ tags: ['x', 'y'] });
  });

  it("protects its list items from another manager's apply", () => {
    expect(applyKite('red', 'sky', { spec: { tails: [{ name: 'a', length: 2 }] } }).message).toBe(
      'Apply failed with 1 conflict: conflict with "wind": .spec.tails[name="a"].length',
    );
  });

  it('keeps its unowned conditions, which can be applied without a conflict', () => {
    const tied = { type: 'Tied', status: 'True' };
    const landed = { type: 'Flying', status: 'False' };
    applyKite('red/status', 'hand', { status: { conditions: [tied] } });
    expect(applyKite('red/status', 'wind', { status: { conditions: [landed] } }).status).toEqual({
      conditions: [landed, tied],
    });
  });
});

it("removes what the manager of a Deployment from 0.13.0 omits, and keeps the scaler's count", () => {
  const labels = { app: 'web' };
  const containers = [{ name: 'web', image: 'web:1', ports: [{ containerPort: 80 }] }];
  const template = { metadata: { labels, creationTimestamp: null }, spec: { containers } };
  const applied = apply('/apis/apps/v1/namespaces/default/deployments/web', 'wind', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { selector: { matchLabels: labels }, strategy: {}, template },
  });
  expect(applied).toMatchObject({
    code: 200,
    spec: { replicas: 2, template: { spec: { containers } } },
  });
  expect(applied.spec).not.toHaveProperty('minReadySeconds');
});
