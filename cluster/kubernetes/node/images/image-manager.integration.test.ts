import type { Node, Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { pods, SingleNodeCluster } from '../../testing/single-node-cluster.ts';
import { isImageName } from './is-image-name.ts';

it('emits pull Events before the start, and reports the image on the Node and the Pod', async () => {
  const node = new SingleNodeCluster();
  await node.run('web', {});
  expect(await node.events('web')).toEqual([
    'Pulling: Pulling image "web"',
    'Pulled: Successfully pulled image "web" in 0s (0s including waiting). Image size: 150000000 bytes.',
    'Created: Created container: app',
    'Started: Started container app',
  ]);
  const { imageID } = await node.status('web');
  expect(imageID).toMatch(/^docker\.io\/library\/web@sha256:[\da-f]{64}$/);
  expect((await node.get<Node>('/api/v1/nodes/node-1')).status!.images).toEqual([
    { names: [imageID, 'docker.io/library/web:latest'], sizeBytes: 150_000_000 },
  ]);
});

it('keeps a container with the Never policy waiting until another Pod has pulled its image', async () => {
  const node = new SingleNodeCluster();
  await node.run('local', { imagePullPolicy: 'Never' });
  expect((await node.status('local')).state!.waiting!.reason).toBe('ErrImageNeverPull');
  expect(await node.events('local')).toEqual([
    'ErrImageNeverPull: Container image "web" is not present with pull policy of Never. To load the real image, run `npx course cluster load web`',
    'Failed: Error: ErrImageNeverPull',
  ]);
  await node.run('web', {});
  expect((await node.status('local')).ready).toBe(true);
});

it('applies the pull policy to ephemeral containers', async () => {
  const node = new SingleNodeCluster();
  await node.run('web', {});
  const ephemeralContainers = [{ name: 'guest', image: 'web:2', imagePullPolicy: 'Never' }];
  await node.send('PATCH', `${pods}/web/ephemeralcontainers`, { spec: { ephemeralContainers } });
  const [ephemeral] = (await node.get<Pod>(`${pods}/web`)).status!.ephemeralContainerStatuses!;
  expect(ephemeral!.state!.waiting!.reason).toBe('ErrImageNeverPull');
});

it("doesn't store an image that doesn't exist or has an invalid name", async () => {
  const node = new SingleNodeCluster();
  await node.run('typo', { image: 'wbe' });
  await node.run('capital', { image: 'Web' });
  expect((await node.status('capital')).state!.waiting!.reason).toBe('InvalidImageName');
  expect((await node.get<Node>('/api/v1/nodes/node-1')).status!.images ?? []).toEqual([]);
});

it("keeps a node's images across a restart", async () => {
  const node = new SingleNodeCluster();
  await node.run('web', {});
  await node.send('DELETE', `${pods}/web`, {});
  await node.restart();
  await node.run('local', { imagePullPolicy: 'Never' });
  expect(await node.events('local')).toContain(
    'Pulled: Container image "web" already present on machine',
  );
});

it('restarts a Pod with the Never policy from state that was saved without images', async () => {
  const node = new SingleNodeCluster();
  await node.run('web', {});
  await node.run('local', { imagePullPolicy: 'Never' });
  await node.send('DELETE', `${pods}/web`, {});
  const isImageField = (key: string) => ['images', 'request', 'imageID'].includes(key);
  const legacyState = JSON.parse(node.runtimeStates['node-1']!, (key, value) =>
    isImageField(key) ? undefined : value,
  );
  node.runtimeStates = { 'node-1': JSON.stringify(legacyState) };
  await node.restart();
  expect(await node.status('local')).toMatchObject({ ready: true, restartCount: 1 });
});

it('validates image names the way registries do', () => {
  const digest = `sha256:${'a'.repeat(64)}`;
  const valid = ['serve_hostname', 'localhost:5000/a/b-c:V1.2_x', `nginx:1.27@${digest}`];
  const invalid = ['', 'Nginx', 'nginx:', 'a//b', 'nginx@sha256:abc', 'http://a/b', 'a:b:c'];
  expect([...valid, ...invalid].filter(isImageName)).toEqual(valid);
});
