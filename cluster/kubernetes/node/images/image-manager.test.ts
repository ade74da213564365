import type { Container, Node, Pod } from 'course/kit';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { madeUpBeginning } from '../../../client/simulate-cluster.ts';
import { SimulatedBackend } from '../../../client/simulated-backend.ts';
import { LiveCluster } from '../../live/live-cluster.ts';
import { FakeMachine } from '../ordering/fake-machine.ts';
import { isImageName } from './is-image-name.ts';

const parts = await loadReferences();
const pods = '/api/v1/namespaces/default/pods';

/** A live cluster of one node, which keeps what a daemon keeps. */
class OneNode {
  books: Record<string, string> = {};
  readonly #log: string[] = [];
  #backend = this.#start(Date.UTC(2026, 0, 1));

  /** As `cluster down` and `cluster up`. */
  async restart(): Promise<void> {
    this.#backend = this.#start(this.#backend.now);
    await this.#backend.pass(25);
  }

  async run(name: string, container: Partial<Container>): Promise<void> {
    await this.#backend.pass(2);
    const containers = [{ name: 'app', image: 'web', ...container }];
    await this.send('POST', pods, { metadata: { name }, spec: { nodeName: 'node-1', containers } });
  }

  async send(method: string, url: string, body: object): Promise<void> {
    const { status, text } = await this.#backend.send(method, url, { body });
    expect(status, text).toBeLessThan(300);
    await this.#backend.pass(12);
    expect(this.#backend.faults).toEqual([]);
  }

  async get<T>(url: string): Promise<T> {
    return JSON.parse((await this.#backend.send('GET', url, {})).text);
  }

  async events(name: string): Promise<string[]> {
    const url = `/api/v1/namespaces/default/events?fieldSelector=involvedObject.name%3D${name}`;
    const { items } = await this.get<{ items: { reason: string; message: string }[] }>(url);
    return items.map(({ reason, message }) => `${reason}: ${message}`);
  }

  async status(name: string) {
    return (await this.get<Pod>(`${pods}/${name}`)).status!.containerStatuses![0]!;
  }

  #start(now: number): SimulatedBackend<FakeMachine> {
    const saved = { snapshot: [], log: [...this.#log] };
    const start = { now, nodes: 1, seed: now, books: this.books, rebooted: true, saved };
    const core = new LiveCluster(parts, { ...madeUpBeginning, ...start });
    const exchange: LiveCluster['exchange'] = (input) => {
      const output = core.exchange(input);
      Object.assign(this.books, output.books);
      this.#log.push(...output.log);
      return output;
    };
    const options = { ...start, adminToken: 'you', Machine: FakeMachine };
    return new SimulatedBackend({ exchange }, options);
  }
}

it('a pull is told before the start, and the Node and the Pod name the image', async () => {
  const node = new OneNode();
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

it('with the policy Never, a container waits until another Pod has pulled its image', async () => {
  const node = new OneNode();
  await node.run('local', { imagePullPolicy: 'Never' });
  expect((await node.status('local')).state!.waiting!.reason).toBe('ErrImageNeverPull');
  expect(await node.events('local')).toEqual([
    'ErrImageNeverPull: Container image "web" is not present with pull policy of Never',
    'Failed: Error: ErrImageNeverPull',
  ]);
  await node.run('web', {});
  expect((await node.status('local')).ready).toBe(true);
});

it('the policy also holds for an ephemeral container', async () => {
  const node = new OneNode();
  await node.run('web', {});
  const ephemeralContainers = [{ name: 'guest', image: 'web:2', imagePullPolicy: 'Never' }];
  await node.send('PATCH', `${pods}/web/ephemeralcontainers`, { spec: { ephemeralContainers } });
  const [guest] = (await node.get<Pod>(`${pods}/web`)).status!.ephemeralContainerStatuses!;
  expect(guest!.state!.waiting!.reason).toBe('ErrImageNeverPull');
});

it('an image that does not exist, or has no valid name, is not kept', async () => {
  const node = new OneNode();
  await node.run('typo', { image: 'wbe' });
  await node.run('capital', { image: 'Web' });
  expect((await node.status('capital')).state!.waiting!.reason).toBe('InvalidImageName');
  expect((await node.get<Node>('/api/v1/nodes/node-1')).status!.images ?? []).toEqual([]);
});

it('a node still has its images after a restart', async () => {
  const node = new OneNode();
  await node.run('web', {});
  await node.send('DELETE', `${pods}/web`, {});
  await node.restart();
  await node.run('local', { imagePullPolicy: 'Never' });
  expect(await node.events('local')).toContain(
    'Pulled: Container image "web" already present on machine',
  );
});

it('a Pod with the policy Never runs again if its books are older than the image store', async () => {
  const node = new OneNode();
  await node.run('web', {});
  await node.run('local', { imagePullPolicy: 'Never' });
  await node.send('DELETE', `${pods}/web`, {});
  const isNew = (key: string) => ['images', 'request', 'imageID'].includes(key);
  const old = JSON.parse(node.books['node-1']!, (key, value) => (isNew(key) ? undefined : value));
  node.books = { 'node-1': JSON.stringify(old) };
  await node.restart();
  expect(await node.status('local')).toMatchObject({ ready: true, restartCount: 1 });
});

it('names are valid as registries have them', () => {
  const digest = `sha256:${'a'.repeat(64)}`;
  const valid = ['serve_hostname', 'localhost:5000/a/b-c:V1.2_x', `nginx:1.27@${digest}`];
  const invalid = ['', 'Nginx', 'nginx:', 'a//b', 'nginx@sha256:abc', 'http://a/b', 'a:b:c'];
  expect([...valid, ...invalid].filter(isImageName)).toEqual(valid);
});
