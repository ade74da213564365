import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { JsonObject, ReleaseObject } from 'course/kit';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import type { GoalRequest } from '../../goals/engine/goal-cluster.ts';
import { GoalHarness } from '../../goals/engine/testing/goal-harness.ts';
import { ClusterApi, type ClusterConnection } from './cluster/cluster-api.ts';
import { type InstallRequest, installChart } from './install.ts';
import type { ObjectOutcome } from './releases/plan-executor.ts';
import { starterChart } from './testing/starter-chart.ts';
import { uninstallRelease } from './uninstall.ts';

const tempDir = mkdtempSync(join(tmpdir(), 'helm-'));
afterAll(() => rmSync(tempDir, { recursive: true }));

/** Writes files to the test's temporary directory and returns that directory. */
const writeFiles = (files: Readonly<Record<string, string>>): string => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(tempDir, name)), { recursive: true });
    writeFileSync(join(tempDir, name), text);
  }
  return tempDir;
};

const parts = await loadReferences();
let connection: ClusterConnection;
let api: ClusterApi;
beforeEach(async () => {
  const village = new GoalHarness(parts);
  await village.advanceSeconds(2);
  connection = { request: (request) => village.request(request as GoalRequest) };
  api = new ClusterApi(connection);
});

const install = (
  chart: string,
  setArgs: readonly string[] = [],
  overrides: Partial<InstallRequest> = {},
) =>
  installChart(connection, {
    chart,
    namespace: 'default',
    files: [],
    dryRun: false,
    resetValues: false,
    settings: setArgs.map((text) => ({ text, asText: false })),
    ...overrides,
  });
const formatOutcomes = (outcomes: readonly ObjectOutcome[]) =>
  outcomes.map(({ action, kind, name }) => `${action} ${kind} ${name}`);
const get = (url: string) => api.request({ method: 'GET', url });
const deploymentUrl = (name: string) => `/apis/apps/v1/namespaces/default/deployments/${name}`;
const mergePatch = (url: string, body: object) =>
  api.request({ method: 'PATCH', url, type: 'merge-patch+json', body });
const replicasOf = async (name: string) => {
  const { spec } = (await get(deploymentUrl(name)))!;
  return (spec as JsonObject).replicas;
};

describe('installing a chart', () => {
  it("creates the chart's objects and stores the release as Helm does", async () => {
    const { outcomes, notes, revision } = await install('shop');
    expect(formatOutcomes(outcomes)).toEqual([
      'created ConfigMap shop',
      'created Service shop',
      'created Deployment shop',
      'created Deployment shop-cache',
    ]);
    expect([revision, notes]).toEqual([1, expect.stringContaining('kubectl get service')]);
    expect(
      await get('/api/v1/namespaces/default/secrets/sh.helm.release.v1.shop.v1'),
    ).toMatchObject({
      type: 'helm.sh/release.v1',
      metadata: { labels: { name: 'shop', owner: 'helm', status: 'deployed', version: '1' } },
    });
    expect((await get(deploymentUrl('shop')))?.metadata).toMatchObject({
      labels: { 'app.kubernetes.io/managed-by': 'Helm' },
      annotations: { 'meta.helm.sh/release-name': 'shop' },
    });
  });

  it('installs the chart that `helm create` generates', async () => {
    const { metadata, values, templates } = starterChart;
    const files = [...templates].map(([name, text]) => [`starter/${name}`, text] as const);
    const dir = writeFiles({
      ...Object.fromEntries(files),
      'starter/Chart.yaml': JSON.stringify(metadata),
      'starter/values.yaml': JSON.stringify(values),
    });
    const { outcomes } = await install(join(dir, 'starter'), ['ingress.enabled=true']);
    expect(formatOutcomes(outcomes)).toEqual([
      'created ServiceAccount starter',
      'created Service starter',
      'created Deployment starter',
      'created Ingress starter',
    ]);
  });

  it('lets --set override values files, and later files override earlier ones', async () => {
    const dir = writeFiles({ 'a.yaml': 'replicas: 2\nimage: a', 'b.yaml': 'image: b' });
    const files = [join(dir, 'a.yaml'), join(dir, 'b.yaml')];
    const { manifest } = await install('hello', ['image=c'], { files, dryRun: true });
    expect(manifest).toContain('replicas: 2');
    expect(manifest).toContain('image: c');
    expect(await get(deploymentUrl('hello'))).toBeUndefined();
  });

  it('fails without installing anything if an existing object belongs to someone else', async () => {
    const metadata = { name: 'hello' };
    const spec = { ports: [{ port: 80 }] };
    const url = '/api/v1/namespaces/default/services';
    await api.request({ method: 'POST', url, body: { metadata, spec } });
    await expect(install('hello')).rejects.toThrow(
      'Service "hello" already exists and doesn\'t belong to a',
    );
    expect(await get(deploymentUrl('hello'))).toBeUndefined();
  });

  it('rejects an unknown field on both install and upgrade', async () => {
    const dir = writeFiles({
      'typo/Chart.yaml': 'apiVersion: v2\nname: typo\nversion: 1',
      'typo/templates/a.yaml':
        'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n{{ .Values.field }}: {x: z}',
    });
    const typo = join(dir, 'typo');
    await expect(install(typo, ['field=dta'])).rejects.toThrow('unknown field "dta"');
    await install(typo, ['field=data']);
    await expect(install(typo, ['field=dta'])).rejects.toThrow(
      'configmaps/a: strict decoding error: unknown field "dta"',
    );
  });

  it('records the release as failed when the apiserver rejects an object, and allows a retry', async () => {
    await expect(install('hello', ['replicas=-1'])).rejects.toMatchObject({
      message: expect.stringContaining('replicas'),
      fix: expect.stringContaining('Completed before the error: created Service hello.'),
    });
    const secret = '/api/v1/namespaces/default/secrets/sh.helm.release.v1.hello.v1';
    expect((await get(secret))?.metadata.labels).toMatchObject({ status: 'failed' });
    const { outcomes, revision } = await install('hello');
    expect([revision, formatOutcomes(outcomes)]).toEqual([
      2,
      ['unchanged Service hello', 'created Deployment hello'],
    ]);
  });

  it.each([
    ['an unknown chart', 'nothing', {}, "nor one of the course's charts"],
    ['a missing namespace', 'hello', { namespace: 'none' }, 'namespace "none" doesn\'t exist'],
    [
      'an invalid release name',
      'hello',
      { name: 'My_Shop' },
      '"My_Shop" isn\'t a valid release name',
    ],
    ['a missing values file', 'hello', { files: ['none.yaml'] }, "Can't read none.yaml"],
    [
      'a --set key without a value',
      'hello',
      { settings: [{ text: 'a', asText: false }] },
      'has no value',
    ],
  ])('rejects %s', async (_, chart, overrides, problem) => {
    await expect(install(chart, [], overrides)).rejects.toThrow(new RegExp(problem, 'i'));
  });

  it('reports what is wrong with a chart, including the file and line', async () => {
    const dir = writeFiles({
      'empty/values.yaml': '',
      'broken/Chart.yaml': 'apiVersion: v2\nname: broken\nversion: 1',
      'broken/values.yaml': 'a: 1\nb: [',
      'nameless/Chart.yaml': 'apiVersion: v2\nversion: 1',
      'old/Chart.yaml': 'name: old\nversion: 1',
      'lonely/Chart.yaml': 'apiVersion: v2\nname: lonely\nversion: 1\ndependencies: [{name: db}]',
      'strange/Chart.yaml': 'apiVersion: v2\nname: strange\nversion: 1',
      'strange/templates/a.yaml': 'apiVersion: x/v1\nkind: Odd\nmetadata: {name: a}',
    });
    const expectProblem = (chart: string, problem: string) =>
      expect(install(join(dir, chart)), chart).rejects.toThrow(problem);
    await expectProblem('empty', 'has no Chart.yaml');
    await expectProblem('broken', 'broken/values.yaml, line 2: invalid YAML');
    await expectProblem('nameless', 'Chart.yaml has no name');
    await expectProblem('old', 'Chart.yaml has no apiVersion');
    await expectProblem('lonely', 'depends on the chart "db"');
    await expectProblem('strange', "uses the kind Odd (x/v1), which the cluster doesn't have");
  });
});

describe('upgrading a release', () => {
  it('creates, updates and deletes objects to match the new values', async () => {
    await install('shop');
    const { outcomes, revision } = await install('shop', [
      'cache.enabled=false,settings.COLOR=blue,ingress.enabled=true',
    ]);
    expect([revision, formatOutcomes(outcomes)]).toEqual([
      2,
      [
        'created Ingress shop',
        'changed ConfigMap shop',
        'unchanged Service shop',
        'unchanged Deployment shop',
        'deleted Deployment shop-cache',
      ],
    ]);
  });

  it('preserves changes made by others unless the chart sets the same field', async () => {
    for (const chart of ['hello', 'shop']) {
      await install(chart);
      await mergePatch(deploymentUrl(chart), {
        metadata: { labels: { mine: 'yes' } },
        spec: { replicas: 3 },
      });
      await install(chart, ['global.team=new']);
      expect((await get(deploymentUrl(chart)))?.metadata.labels).toMatchObject({ mine: 'yes' });
    }
    expect([await replicasOf('hello'), await replicasOf('shop')]).toEqual([3, 1]);
  });

  it('reuses the previous values when no new ones are provided', async () => {
    await install('shop', ['settings.COLOR=blue']);
    const colorOf = async (overrides: Partial<InstallRequest>) =>
      /COLOR: (.*)/.exec((await install('shop', [], { ...overrides, dryRun: true })).manifest)?.[1];
    expect(await colorOf({})).toBe('blue');
    expect(await colorOf({ settings: [{ text: '', asText: false }] })).toBe('blue');
    expect(await colorOf({ resetValues: true })).toBe('red');
    expect(await colorOf({ settings: [{ text: 'replicas=2', asText: false }] })).toBe('red');
  });

  it('recreates a deleted object', async () => {
    await install('hello');
    await api.request({ method: 'DELETE', url: deploymentUrl('hello') });
    const { outcomes } = await install('hello');
    expect(formatOutcomes(outcomes)).toEqual([
      'unchanged Service hello',
      'created Deployment hello',
    ]);
  });

  it('marks the previous revision as superseded and keeps only ten revisions', async () => {
    for (let attempt = 1; attempt <= 12; attempt++) await install('hello');
    const url = '/api/v1/namespaces/default/secrets?labelSelector=owner%3Dhelm';
    const { items } = (await get(url)) as unknown as { items: ReleaseObject[] };
    const states = items.map(({ metadata }) => metadata.labels?.status);
    expect(states.filter((status) => status === 'superseded')).toHaveLength(9);
    expect(states.filter((status) => status === 'deployed')).toHaveLength(1);
  });

  it('keeps the deployed revision no matter how many upgrades fail after it', async () => {
    await install('hello', ['replicas=2']);
    for (let attempt = 1; attempt <= 10; attempt++)
      await expect(install('hello', ['replicas=-1'])).rejects.toThrow('The apiserver rejected');
    await install('hello');
    expect(await replicasOf('hello')).toBe(2);
  });
});

describe('uninstalling a release', () => {
  it("deletes the release's objects and history without touching other releases", async () => {
    await install('hello');
    await install('hello', [], { name: 'other' });
    const outcomes = await uninstallRelease(connection, { name: 'hello', namespace: 'default' });
    expect(formatOutcomes(outcomes)).toEqual(['deleted Deployment hello', 'deleted Service hello']);
    expect(
      await get('/api/v1/namespaces/default/secrets/sh.helm.release.v1.hello.v1'),
    ).toBeUndefined();
    expect(await get(deploymentUrl('other'))).toBeDefined();
  });

  it('skips objects with the keep policy and objects that someone else has recreated', async () => {
    const dir = writeFiles({
      'disk/Chart.yaml': 'apiVersion: v2\nname: disk\nversion: 1',
      'disk/templates/a.yaml':
        'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {x: "{{ .Values.x }}"}',
      'disk/templates/b.yaml':
        'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: b, annotations: {helm.sh/resource-policy: keep}}',
    });
    const configMapsUrl = '/api/v1/namespaces/default/configmaps';
    await install(join(dir, 'disk'), ['x=grün']);
    expect((await get(`${configMapsUrl}/a`))?.data).toEqual({ x: 'grün' });
    await api.request({ method: 'DELETE', url: `${configMapsUrl}/a` });
    await api.request({ method: 'POST', url: configMapsUrl, body: { metadata: { name: 'a' } } });
    const outcomes = await uninstallRelease(connection, { name: 'disk', namespace: 'default' });
    expect(formatOutcomes(outcomes)).toEqual(['kept ConfigMap b']);
    expect(await get(`${configMapsUrl}/a`)).toBeDefined();
  });

  it('also deletes objects left behind by a failed upgrade', async () => {
    await install('shop');
    const setArgs = ['ingress.enabled=true,replicas=-1'];
    await expect(install('shop', setArgs)).rejects.toThrow('The apiserver rejected');
    const outcomes = await uninstallRelease(connection, { name: 'shop', namespace: 'default' });
    expect(formatOutcomes(outcomes)).toContain('deleted Ingress shop');
    expect(formatOutcomes(outcomes)).toContain('deleted Deployment shop-cache');
  });

  it('rejects an unknown release name', async () => {
    const release = { name: 'hello', namespace: 'default' };
    await expect(uninstallRelease(connection, release)).rejects.toThrow(
      'There is no release "hello"',
    );
  });
});
