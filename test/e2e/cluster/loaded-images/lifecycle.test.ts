import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { course } from '../../../../bin/testing/course-process.ts';
import { hasImages } from '../../../support/test-images.ts';
import {
  canRunImages,
  createClaim,
  createPod,
  createService,
  ImageCluster,
  imageStoreExercise,
} from './image-cluster.ts';

function createDeployment(name: string) {
  const { metadata, spec } = createPod(name, {
    readinessProbe: { httpGet: { path: '/version', port: 8080 }, periodSeconds: 1 },
    lifecycle: { preStop: { exec: { command: ['sleep', '2'] } } },
  });
  const { labels } = metadata;
  const template = { metadata: { labels }, spec };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata,
    spec: { replicas: 1, selector: { matchLabels: labels }, template },
  };
}

describe.skipIf(!canRunImages || !hasImages('shop:1', 'shop:2'))('a running cluster', () => {
  let cluster: ImageCluster;

  beforeAll(async () => {
    cluster = new ImageCluster();
    cluster.load('shop:1');
    await cluster.up();
  });
  afterAll(() => cluster.remove());

  it('starts a loaded image under every pull policy', async () => {
    const policies = ['Always', 'IfNotPresent', 'Never'];
    const pods = policies.map((each) => createPod(each.toLowerCase(), { imagePullPolicy: each }));
    await cluster.apply(...pods);
    const names = pods.map(({ metadata }) => metadata.name);
    await cluster.waitFor('Ready', ...names);
    await cluster.kubectl(['delete', 'pod', ...names]);
  });

  it('starts the Pods that were waiting for an image once it is loaded', async () => {
    await cluster.apply(
      createPod('pulling', { image: 'late:1' }),
      createPod('not-pulling', { image: 'late:1', imagePullPolicy: 'Never' }),
    );
    await expect.poll(() => cluster.getState('pulling')).toMatch(/ErrImagePull|ImagePullBackOff/);
    await cluster.waitFor('ErrImageNeverPull', 'not-pulling');
    cluster.load('shop:1', '--name', 'late:1');
    await cluster.waitFor('Ready', 'pulling', 'not-pulling');
  });

  it("keeps a removed image's files for its running containers, but starts no new ones", async () => {
    const listRoots = () =>
      readdirSync(join(cluster.root, '..', 'course', cluster.runFolders[0]!, 'roots'));
    cluster.load('shop:2', '--name', 'doomed:1');
    await cluster.apply(createPod('survivor', { image: 'doomed:1' }));
    await cluster.waitFor('Ready', 'survivor');
    const rootCount = listRoots().length;
    cluster.removeImage('doomed:1');
    await cluster.apply(createPod('too-late', { image: 'doomed:1' }));
    await expect.poll(() => cluster.getState('too-late')).toMatch(/ErrImagePull|ImagePullBackOff/);
    expect(await cluster.exec('survivor', 'cat /www/version /srv/motd')).toBe('v2\nsecond');
    await cluster.kubectl(['delete', 'pod', 'survivor', 'too-late']);
    await expect.poll(listRoots).toHaveLength(rootCount - 1);
  });

  it("prefers a loaded image to a supplied one, except in a goal's namespace", async () => {
    cluster.load('shop:1', '--name', 'busybox');
    const script = 'cat /www/version 2>/dev/null || echo supplied';
    const container = { image: 'busybox', command: ['sh', '-c', script] };
    const pod = createPod('which', container, { restartPolicy: 'Never' });
    const metadata = { name: 'goal', labels: { 'course/goal': 'toy-shop' } };
    await cluster.apply({ apiVersion: 'v1', kind: 'Namespace', metadata }, pod);
    // The namespace may not have its ServiceAccount yet.
    await expect
      .poll(() => cluster.apply({ ...pod, metadata: { name: 'which', namespace: 'goal' } }))
      .toBeUndefined();
    await expect.poll(() => cluster.logs('which')).toBe('v1');
    await expect.poll(() => cluster.kubectl(['logs', '-n', 'goal', 'which'])).toBe('supplied');
  });

  it('rolls out a new version without losing a request', async () => {
    expect(cluster.load('shop:2')).toMatch(/already loaded\n.* new\n/);
    const client = `trap exit USR1; until wget -qO- shop:8080/version 2>/dev/null; do sleep 0.1; done
      while sleep 0.05; do wget -qO- shop:8080/version 2>&1; done`;
    await cluster.apply(
      createDeployment('shop'),
      createService('shop', 8080),
      createPod('client', { args: [client] }),
    );
    await expect.poll(() => cluster.logs('client')).toContain('v1');
    await cluster.kubectl(['set', 'image', 'deployment/shop', 'app=shop:2']);
    const listImages = ['get', 'pods', '-l', 'app=shop', '-o', 'jsonpath={..spec..image}'];
    await expect.poll(() => cluster.kubectl(listImages), { timeout: 90_000 }).toBe('shop:2');
    await expect.poll(() => cluster.logs('client')).toContain('v2');
    const responses = (await cluster.logs('client')).split('\n');
    expect([...new Set(responses)]).toEqual(['v1', 'v2']);
    await cluster.kubectl(['delete', 'pod/client', 'deployment/shop', '--wait=false']);
  });

  it("keeps images and claims across down and up, but not a container's own files", async () => {
    await cluster.apply(
      createClaim('data'),
      createPod(
        'keeper',
        { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
        { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
      ),
    );
    await cluster.waitFor('Ready', 'keeper');
    await cluster.exec('keeper', 'echo kept >/data/note; echo lost >/srv/motd');
    await cluster.down();
    await expect.poll(() => cluster.leakedPids).toEqual([]);
    await cluster.up();
    await expect
      .poll(() => cluster.exec('keeper', 'cat /data/note /srv/motd'))
      .toBe('kept\nsecond');
  });

  it("lets the learner's passing mergeLayers decide which files a container sees", async () => {
    const { answerKey, file, id } = imageStoreExercise;
    // The suite has no file with this name, so the solution passes.
    const solution = readFileSync(join(answerKey, 'reference.ts'), 'utf8').replace(
      'return layers.reduce(applyLayer, {});',
      "return [...layers, { '/srv/.wh.motd': '' }].reduce(applyLayer, {});",
    );
    await cluster.down();
    writeFileSync(join(cluster.root, file), solution);
    expect(course(cluster.root, ['grade', id]).code).toBe(0);
    await cluster.up([id]);
    await cluster.apply(createPod('mine'));
    await cluster.waitFor('Ready', 'mine');
    const files = (await cluster.exec('mine', 'ls /srv')).split('\n');
    expect(files).toContain('static');
    expect(files).not.toContain('motd');
  });
});
