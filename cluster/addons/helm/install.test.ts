import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { JsonObject, ReleaseObject } from 'course/kit';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import type { GoalRequest } from '../../goals/engine/goal-cluster.ts';
import { Village } from '../../goals/engine/testing/village.ts';
import { ClusterApi, type ClusterConnection } from './cluster/cluster-api.ts';
import { type InstallRequest, installChart } from './install.ts';
import type { ObjectOutcome } from './releases/carry-out.ts';
import { starterChart } from './testing/starter-chart.ts';
import { uninstallRelease } from './uninstall.ts';

const folder = mkdtempSync(join(tmpdir(), 'helm-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Writes files below the test's folder, and gives its path. */
const write = (files: Readonly<Record<string, string>>): string => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
};

const parts = await loadReferences();
let connection: ClusterConnection;
let api: ClusterApi;
beforeEach(async () => {
  const village = new Village(parts);
  await village.pass(2);
  connection = { ask: (request) => village.ask(request as GoalRequest) };
  api = new ClusterApi(connection);
});

const install = (chart: string, sets: readonly string[] = [], more: Partial<InstallRequest> = {}) =>
  installChart(connection, {
    chart,
    namespace: 'default',
    files: [],
    dryRun: false,
    resetValues: false,
    settings: sets.map((text) => ({ text, asText: false })),
    ...more,
  });
const tell = (outcomes: readonly ObjectOutcome[]) =>
  outcomes.map(({ did, kind, name }) => `${did} ${kind} ${name}`);
const get = (url: string) => api.request({ method: 'GET', url });
const deployment = (name: string) => `/apis/apps/v1/namespaces/default/deployments/${name}`;
const merge = (url: string, body: object) =>
  api.request({ method: 'PATCH', url, type: 'merge-patch+json', body });
const replicasOf = async (name: string) => {
  const { spec } = (await get(deployment(name)))!;
  return (spec as JsonObject).replicas;
};

describe('an installation', () => {
  it('creates the objects of the chart and remembers its release as Helm does', async () => {
    const { outcomes, notes, revision } = await install('shop');
    expect(tell(outcomes)).toEqual([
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
    expect((await get(deployment('shop')))?.metadata).toMatchObject({
      labels: { 'app.kubernetes.io/managed-by': 'Helm' },
      annotations: { 'meta.helm.sh/release-name': 'shop' },
    });
  });

  it('takes the chart that `helm create` makes', async () => {
    const { metadata, values, templates } = starterChart;
    const files = [...templates].map(([name, text]) => [`starter/${name}`, text] as const);
    const place = write({
      ...Object.fromEntries(files),
      'starter/Chart.yaml': JSON.stringify(metadata),
      'starter/values.yaml': JSON.stringify(values),
    });
    const { outcomes } = await install(join(place, 'starter'), ['ingress.enabled=true']);
    expect(tell(outcomes)).toEqual([
      'created ServiceAccount starter',
      'created Service starter',
      'created Deployment starter',
      'created Ingress starter',
    ]);
  });

  it('lays settings over files, and files over each other', async () => {
    const place = write({ 'a.yaml': 'replicas: 2\nimage: a', 'b.yaml': 'image: b' });
    const files = [join(place, 'a.yaml'), join(place, 'b.yaml')];
    const { manifest } = await install('hello', ['image=c'], { files, dryRun: true });
    expect(manifest).toContain('replicas: 2');
    expect(manifest).toContain('image: c');
    expect(await get(deployment('hello'))).toBeUndefined();
  });

  it('leaves an object alone that belongs to others', async () => {
    const metadata = { name: 'hello' };
    const spec = { ports: [{ port: 80 }] };
    const url = '/api/v1/namespaces/default/services';
    await api.request({ method: 'POST', url, body: { metadata, spec } });
    await expect(install('hello')).rejects.toThrow(
      'Service "hello" already exists and doesn\'t belong to a',
    );
    expect(await get(deployment('hello'))).toBeUndefined();
  });

  it('finds a field that does not exist', async () => {
    const place = write({
      'typo/Chart.yaml': 'apiVersion: v2\nname: typo\nversion: 1',
      'typo/templates/a.yaml':
        'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n{{ .Values.field }}: {x: z}',
    });
    const typo = join(place, 'typo');
    await expect(install(typo, ['field=dta'])).rejects.toThrow('unknown field "dta"');
    await install(typo, ['field=data']);
    await expect(install(typo, ['field=dta'])).rejects.toThrow(
      'configmaps/a: strict decoding error: unknown field "dta"',
    );
  });

  it('is noted as failed when the apiserver refuses something, and can be repeated', async () => {
    await expect(install('hello', ['replicas=-1'])).rejects.toMatchObject({
      message: expect.stringContaining('replicas'),
      fix: expect.stringContaining('Completed before the error: created Service hello.'),
    });
    const secret = '/api/v1/namespaces/default/secrets/sh.helm.release.v1.hello.v1';
    expect((await get(secret))?.metadata.labels).toMatchObject({ status: 'failed' });
    const { outcomes, revision } = await install('hello');
    expect([revision, tell(outcomes)]).toEqual([
      2,
      ['unchanged Service hello', 'created Deployment hello'],
    ]);
  });

  it.each([
    ['a chart that there is not', 'nothing', {}, "nor one of the course's charts"],
    [
      'a namespace that there is not',
      'hello',
      { namespace: 'none' },
      'namespace "none" doesn\'t exist',
    ],
    [
      'a name that Kubernetes refuses',
      'hello',
      { name: 'My_Shop' },
      '"My_Shop" isn\'t a valid release name',
    ],
    ['a file that there is not', 'hello', { files: ['none.yaml'] }, "Can't read none.yaml"],
    [
      'a setting without a value',
      'hello',
      { settings: [{ text: 'a', asText: false }] },
      'has no value',
    ],
  ])('refuses %s', async (_, chart, more, problem) => {
    await expect(install(chart, [], more)).rejects.toThrow(new RegExp(problem, 'i'));
  });

  it('says what is wrong with a chart, with file and line', async () => {
    const place = write({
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
      expect(install(join(place, chart)), chart).rejects.toThrow(problem);
    await expectProblem('empty', 'has no Chart.yaml');
    await expectProblem('broken', 'broken/values.yaml, line 2: invalid YAML');
    await expectProblem('nameless', 'Chart.yaml has no name');
    await expectProblem('old', 'Chart.yaml has no apiVersion');
    await expectProblem('lonely', 'depends on the chart "db"');
    await expectProblem('strange', "uses the kind Odd (x/v1), which the cluster doesn't have");
  });
});

describe('an upgrade', () => {
  it('changes, creates and deletes what the new values say', async () => {
    await install('shop');
    const { outcomes, revision } = await install('shop', [
      'cache.enabled=false,settings.COLOR=blue,ingress.enabled=true',
    ]);
    expect([revision, tell(outcomes)]).toEqual([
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

  it('keeps what others have changed, unless the chart says something about it', async () => {
    for (const chart of ['hello', 'shop']) {
      await install(chart);
      await merge(deployment(chart), {
        metadata: { labels: { mine: 'yes' } },
        spec: { replicas: 3 },
      });
      await install(chart, ['global.team=new']);
      expect((await get(deployment(chart)))?.metadata.labels).toMatchObject({ mine: 'yes' });
    }
    expect([await replicasOf('hello'), await replicasOf('shop')]).toEqual([3, 1]);
  });

  it('without new values takes those of the last time', async () => {
    await install('shop', ['settings.COLOR=blue']);
    const colorOf = async (more: Partial<InstallRequest>) =>
      /COLOR: (.*)/.exec((await install('shop', [], { ...more, dryRun: true })).manifest)?.[1];
    expect(await colorOf({})).toBe('blue');
    expect(await colorOf({ settings: [{ text: '', asText: false }] })).toBe('blue');
    expect(await colorOf({ resetValues: true })).toBe('red');
    expect(await colorOf({ settings: [{ text: 'replicas=2', asText: false }] })).toBe('red');
  });

  it('brings back what somebody has deleted', async () => {
    await install('hello');
    await api.request({ method: 'DELETE', url: deployment('hello') });
    const { outcomes } = await install('hello');
    expect(tell(outcomes)).toEqual(['unchanged Service hello', 'created Deployment hello']);
  });

  it('marks the revision before as superseded, and forgets all but ten', async () => {
    for (let turn = 1; turn <= 12; turn++) await install('hello');
    const url = '/api/v1/namespaces/default/secrets?labelSelector=owner%3Dhelm';
    const { items } = (await get(url)) as unknown as { items: ReleaseObject[] };
    const states = items.map(({ metadata }) => metadata.labels?.status);
    expect(states.filter((status) => status === 'superseded')).toHaveLength(9);
    expect(states.filter((status) => status === 'deployed')).toHaveLength(1);
  });

  it('does not forget the revision that works, however many fail after it', async () => {
    await install('hello', ['replicas=2']);
    for (let turn = 1; turn <= 10; turn++)
      await expect(install('hello', ['replicas=-1'])).rejects.toThrow('The apiserver rejected');
    await install('hello');
    expect(await replicasOf('hello')).toBe(2);
  });
});

describe('a removal', () => {
  it('deletes the objects of one release and what is known of it', async () => {
    await install('hello');
    await install('hello', [], { name: 'other' });
    const outcomes = await uninstallRelease(connection, { name: 'hello', namespace: 'default' });
    expect(tell(outcomes)).toEqual(['deleted Deployment hello', 'deleted Service hello']);
    expect(
      await get('/api/v1/namespaces/default/secrets/sh.helm.release.v1.hello.v1'),
    ).toBeUndefined();
    expect(await get(deployment('other'))).toBeDefined();
  });

  it('keeps what the chart wants to keep, and what others have created anew', async () => {
    const place = write({
      'disk/Chart.yaml': 'apiVersion: v2\nname: disk\nversion: 1',
      'disk/templates/a.yaml':
        'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {x: "{{ .Values.x }}"}',
      'disk/templates/b.yaml':
        'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: b, annotations: {helm.sh/resource-policy: keep}}',
    });
    const maps = '/api/v1/namespaces/default/configmaps';
    await install(join(place, 'disk'), ['x=grün']);
    expect((await get(`${maps}/a`))?.data).toEqual({ x: 'grün' });
    await api.request({ method: 'DELETE', url: `${maps}/a` });
    await api.request({ method: 'POST', url: maps, body: { metadata: { name: 'a' } } });
    const outcomes = await uninstallRelease(connection, { name: 'disk', namespace: 'default' });
    expect(tell(outcomes)).toEqual(['kept ConfigMap b']);
    expect(await get(`${maps}/a`)).toBeDefined();
  });

  it('also deletes what a failed upgrade has left', async () => {
    await install('shop');
    const sets = ['ingress.enabled=true,replicas=-1'];
    await expect(install('shop', sets)).rejects.toThrow('The apiserver rejected');
    const outcomes = await uninstallRelease(connection, { name: 'shop', namespace: 'default' });
    expect(tell(outcomes)).toContain('deleted Ingress shop');
    expect(tell(outcomes)).toContain('deleted Deployment shop-cache');
  });

  it('refuses a name that there is not', async () => {
    const release = { name: 'hello', namespace: 'default' };
    await expect(uninstallRelease(connection, release)).rejects.toThrow(
      'There is no release "hello"',
    );
  });
});
