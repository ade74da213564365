import type { Node, Pod } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { normalizeImageName } from '#kubernetes-logic';
import { pods, SingleNodeCluster } from '../../testing/single-node-cluster.ts';
import type { LoadedImageName } from './loaded-images.ts';

const toDigest = (digit: number) => `sha256:${String(digit).repeat(64)}`;

function toImage(name: string, digit: number, fields = {}) {
  const layers = [{ digest: toDigest(digit), size: 1000 * digit }];
  const image = { id: `id-${digit}`, digest: toDigest(digit), layers, user: '' };
  return { name, ...image, hidesSupplied: false, ...fields };
}

it.each([
  ['shop', 'shop:latest'],
  ['docker.io/library/shop:1', 'shop:1'],
  ['index.docker.io/ada/shop', 'ada/shop:latest'],
  ['localhost/shop:1', 'shop:1'],
  ['localhost:5000/shop', 'localhost:5000/shop:latest'],
  ['ghcr.io/library/shop:1', 'ghcr.io/library/shop:1'],
  ['shop:1@sha256:ab', 'shop@sha256:ab'],
])('normalizes %s to %s', (reference, name) => {
  expect(normalizeImageName(reference)).toBe(name);
});

it.each(['Never', 'IfNotPresent', 'Always'])(
  'runs a loaded image with the %s policy, and reports its digest and size',
  async (imagePullPolicy) => {
    const node = new SingleNodeCluster();
    node.loadedImages = [toImage('shop:1', 1)];
    await node.run('shop', { image: 'shop:1', imagePullPolicy });
    const imageID = `docker.io/library/shop@${toDigest(1)}`;
    expect(await node.status('shop')).toMatchObject({ ready: true, imageID });
    expect((await node.get<Node>('/api/v1/nodes/node-1')).status!.images).toEqual([
      { names: [imageID, 'docker.io/library/shop:1'], sizeBytes: 1000 },
    ]);
    const hasPulled = (await node.events('shop')).includes('Pulling: Pulling image "shop:1"');
    expect(hasPulled).toBe(imagePullPolicy === 'Always');
  },
);

it('finds a loaded image by its digest', async () => {
  const node = new SingleNodeCluster();
  node.loadedImages = [toImage('shop:1', 1)];
  await node.run('pinned', { image: `shop@${toDigest(1)}` });
  await node.run('other', { image: `shop@${toDigest(2)}` });
  expect((await node.status('pinned')).ready).toBe(true);
  expect((await node.status('other')).ready).toBe(false);
});

it('starts a container as soon as its missing image is loaded', async () => {
  const node = new SingleNodeCluster();
  await node.run('shop', { image: 'shop:1' });
  await node.backend.advance(80);
  expect((await node.status('shop')).state!.waiting!.reason).toBe('ImagePullBackOff');
  node.loadedImages = [toImage('shop:1', 1)];
  await node.backend.advance(3);
  expect((await node.status('shop')).ready).toBe(true);
});

it('follows a name when its image is loaded, replaced and removed', async () => {
  const node = new SingleNodeCluster();
  const run = async (name: string, imagePullPolicy: string, images: LoadedImageName[]) => {
    node.loadedImages = images;
    await node.run(name, { image: 'web:1', imagePullPolicy });
    const { imageID, state } = await node.status(name);
    return state!.waiting?.reason ?? imageID!.split('@')[1];
  };
  const supplied = await run('a', 'IfNotPresent', []);
  expect(await run('b', 'IfNotPresent', [toImage('web:1', 1)])).toBe(toDigest(1));
  expect(await run('c', 'Never', [toImage('web:1', 2)])).toBe(toDigest(2));
  expect(await run('d', 'Never', [])).toBe('ErrImageNeverPull');
  expect(await run('e', 'IfNotPresent', [])).toBe(supplied);
});

it('still runs a loaded image with Never after the node has removed it', async () => {
  const node = new SingleNodeCluster();
  const layers = [{ digest: toDigest(1), size: 2e9 }];
  node.loadedImages = [toImage('huge:1', 1, { layers })];
  await node.run('first', { image: 'huge:1' });
  await node.send('DELETE', `${pods}/first`, {});
  await node.run('web', {});
  expect((await node.get<Node>('/api/v1/nodes/node-1')).status!.images).toMatchObject([
    { sizeBytes: 150e6 },
  ]);
  await node.run('second', { image: 'huge:1', imagePullPolicy: 'Never' });
  expect((await node.status('second')).ready).toBe(true);
});

it.each(['course/goal', 'course/scene', 'course/check'])(
  'prefers a supplied image in a namespace with the label %s',
  async (label) => {
    const node = new SingleNodeCluster();
    node.loadedImages = [toImage('web:latest', 1, { hidesSupplied: true }), toImage('shop:1', 2)];
    await node.run('before', {});
    await node.send('PATCH', '/api/v1/namespaces/default', {
      metadata: { labels: { [label]: 'x' } },
    });
    await node.run('after', {});
    await node.run('shop', { image: 'shop:1' });
    node.loadedImages = [toImage('web:own', 1, { hidesSupplied: true })];
    await node.run('other', {});
    expect((await node.status('other')).ready).toBe(true);
    expect((await node.status('before')).imageID).toContain(toDigest(1));
    expect(await node.status('after')).toMatchObject({
      imageID: expect.not.stringContaining(toDigest(1)),
      ready: true,
    });
    expect((await node.status('shop')).imageID).toContain(toDigest(2));
  },
);

describe('a loaded image that hides a supplied one', () => {
  const own = toImage('web:own', 1, { hidesSupplied: true });
  const advice = /loaded web:own, but not .*`npx course cluster load --remove web:own`/;

  it.each(['web:1', 'web', 'docker.io/library/web:1', 'localhost/web:1', `web@${toDigest(2)}`])(
    'keeps %s from running, and says why',
    async (image) => {
      const node = new SingleNodeCluster();
      node.loadedImages = [own];
      await node.run('app', { image });
      await node.backend.advance(5);
      expect((await node.status('app')).state!.waiting).toEqual({
        reason: 'ImagePullBackOff',
        message: expect.stringMatching(advice),
      });
      expect(await node.events('app')).toContainEqual(expect.stringMatching(advice));
    },
  );

  it('also hides a supplied tag that the node has pulled', async () => {
    const node = new SingleNodeCluster();
    await node.run('before', {});
    node.loadedImages = [own];
    await node.run('after', { imagePullPolicy: 'Never' });
    expect((await node.status('before')).ready).toBe(true);
    expect((await node.status('after')).state!.waiting).toEqual({
      reason: 'ErrImageNeverPull',
      message: expect.stringMatching(advice),
    });
  });

  it('hides it from an ephemeral container', async () => {
    const node = new SingleNodeCluster();
    node.loadedImages = [own];
    await node.run('app', { image: 'web:own' });
    await node.send('PATCH', `${pods}/app/ephemeralcontainers`, {
      spec: { ephemeralContainers: [{ name: 'debug', image: 'web:1' }] },
    });
    const { status } = await node.get<Pod>(`${pods}/app`);
    expect(status!.ephemeralContainerStatuses![0]!.state!.waiting!.message).toMatch(advice);
  });

  it('lets a waiting Pod start as soon as it is removed', async () => {
    const node = new SingleNodeCluster();
    node.loadedImages = [own];
    await node.run('app', {});
    await node.backend.advance(80);
    node.loadedImages = [];
    await node.backend.advance(3);
    expect((await node.status('app')).ready).toBe(true);
  });

  it("doesn't own a repository of the same name elsewhere", async () => {
    const node = new SingleNodeCluster();
    node.loadedImages = [toImage('ghcr.io/ada/web:own', 1)];
    await node.run('app', {});
    expect((await node.status('app')).ready).toBe(true);
  });
});

it("names the loaded tags in a goal too, if the course doesn't supply the image", async () => {
  const node = new SingleNodeCluster();
  node.loadedImages = [toImage('shop:2', 2), toImage('shop:1', 1)];
  const metadata = { labels: { 'course/goal': 'x' } };
  await node.send('PATCH', '/api/v1/namespaces/default', { metadata });
  await node.run('app', { image: 'shop:3' });
  const { message } = (await node.status('app')).state!.waiting!;
  expect(message).toContain("You've loaded shop:1, shop:2, but not shop:3.");
  expect(message).not.toContain('--remove');
});

it.each([
  ['', 'image will run as root'],
  ['0:1', 'image will run as root'],
  ['app', 'image has non-numeric user (app), cannot verify user is non-root'],
  ['1000:1000', undefined],
])('checks runAsNonRoot against the USER %j', async (user, message) => {
  const node = new SingleNodeCluster();
  // The supplied image of this name isn't root, which mustn't count.
  node.loadedImages = [toImage('pause:latest', 1, { user })];
  await node.run('app', { image: 'pause', securityContext: { runAsNonRoot: true } });
  const { state } = await node.status('app');
  expect(state!.waiting?.message).toEqual(message && expect.stringContaining(message));
});

it("doesn't warn about a substitute whose real image is loaded", async () => {
  const node = new SingleNodeCluster();
  const create = async () => {
    const containers = [{ name: 'app', image: 'luksa/kubia:v3' }];
    const body = { metadata: { name: 'kubia' }, spec: { containers } };
    return JSON.stringify(await node.backend.send('POST', `${pods}?dryRun=All`, { body }));
  };
  await node.backend.advance(2);
  expect(await create()).toContain('ignores the tag v3');
  node.loadedImages = [toImage('luksa/kubia:v3', 1)];
  expect(await create()).not.toContain('ignores');
  // The substitute won't run for any other tag either.
  node.loadedImages = [toImage('luksa/kubia:v4', 1)];
  expect(await create()).not.toContain('ignores');
});
