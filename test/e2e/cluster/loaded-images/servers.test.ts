// @module-tag nightly
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hasImages } from '../../../support/test-images.ts';
import {
  canRunImages,
  createClaim,
  createPod,
  createService,
  ImageCluster,
} from './image-cluster.ts';

const images = ['shop:1', 'real-nginx:1', 'real-postgres:1', 'python-app:1', 'musl:1'];

describe.skipIf(!canRunImages)('real programs', () => {
  let cluster: ImageCluster | undefined;

  // A hook, so that the second tier doesn't report images that only the nightly one needs.
  beforeAll(async () => {
    if (!hasImages(...images)) return;
    cluster = new ImageCluster();
    for (const image of images) cluster.load(image);
    await cluster.up();
    await cluster.apply(createPod('client'));
    await cluster.waitFor('Ready', 'client');
  });
  afterAll(() => cluster?.remove());

  const withCluster = it.extend<{ live: ImageCluster }>({
    live: ({ skip }, use) => use(cluster ?? skip()),
  });

  withCluster('runs nginx, whose workers give up root', async ({ live }) => {
    await live.apply(createPod('nginx', { image: 'real-nginx:1' }), createService('nginx', 80));
    await expect.poll(() => live.exec('client', 'wget -qO- nginx')).toContain('Welcome to nginx');
    await expect.poll(() => live.logs('nginx')).toContain('"GET / HTTP/1.1" 200');
    await live.exec('nginx', 'nginx -s quit');
    await expect
      .poll(async () => (await live.getPod('nginx')).status?.containerStatuses?.[0]?.lastState)
      .toMatchObject({ terminated: { exitCode: 0 } });
  });

  withCluster('runs PostgreSQL as the user that its entrypoint switches to', async ({ live }) => {
    const pod = createPod(
      'db',
      {
        image: 'real-postgres:1',
        readinessProbe: { exec: { command: ['pg_isready'] }, periodSeconds: 1, timeoutSeconds: 30 },
        volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }],
      },
      { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
    );
    const query = (sql: string) => live.exec('db', `psql -h db -U postgres -qAtc '${sql}'`);
    await live.apply(createClaim('data'), pod, createService('db', 5432));
    await live.waitFor('Ready', 'db');
    expect(await live.exec('db', 'id -un')).toBe('root');
    expect(await live.exec('db', 'su - postgres -c pwd')).toBe('/var/lib/postgresql');
    expect(await live.exec('db', 'gosu postgres psql -Atc "select user"')).toBe('postgres');
    await expect.poll(() => query('select 1')).toBe('1');
    await query('create table orders as select 42');
    await live.kubectl(['delete', 'pod', 'db']);
    await live.apply(pod);
    await live.waitFor('Ready', 'db');
    await expect.poll(() => query('table orders')).toBe('42');
    expect(await live.logs('db')).toContain('database system was shut down at');
  });

  withCluster("runs a Python app as its image's user, over TCP and UDP", async ({ live }) => {
    await live.apply(
      createPod('python', { image: 'python-app:1' }),
      createService('python', 8000, ['TCP', 'UDP']),
    );
    await expect
      .poll(() => live.exec('client', 'wget -qO- python:8000'))
      .toBe('1000 /app /home/app');
    await expect.poll(() => live.exec('client', 'echo hi | netcat -u -w1 python 8000')).toBe('hi');
  });

  withCluster('runs a musl program that has no shell', async ({ live }) => {
    const container = { image: 'musl:1', args: ['kubernetes.default'] };
    await live.apply(createPod('musl', container, { restartPolicy: 'Never' }));
    const path = '/api/v1/namespaces/default/services/kubernetes';
    const { spec } = await live.api.request('GET', path);
    await live.waitFor('Completed', 'musl');
    expect(await live.logs('musl')).toBe(`65532 ${spec.clusterIP}`);
  });
});
