import { existsSync, readdirSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { ClusterFolder } from '../../../cluster/daemon/cluster-folder.ts';
import { stopCluster } from '../../../cluster/daemon/stop-cluster.ts';
import { hasPrograms } from '../../support/test-images.ts';
import {
  canRunImages,
  createClaim,
  createPod,
  createService,
  ImageCluster,
} from './loaded-images/image-cluster.ts';

const volumeMounts = [{ name: 'data', mountPath: '/data' }];
const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];

async function startCluster(...objects: object[]): Promise<ImageCluster> {
  const cluster = new ImageCluster();
  onTestFinished(() => cluster.remove());
  await cluster.up();
  await cluster.apply(...objects);
  return cluster;
}

/** Describes a container that prints `ready`, and runs `trap` on SIGTERM. */
function trapping(trap: string) {
  const script = `trap '${trap}' TERM; echo ready; while :; do sleep 600 & wait; done`;
  return { image: 'busybox', command: ['sh', '-c', script] };
}

async function waitForTrap(cluster: ImageCluster, pod: string): Promise<void> {
  await cluster.waitFor('Ready', pod);
  await expect.poll(() => cluster.logs(pod)).toBe('ready');
}

describe.runIf(canRunImages)('stopping a cluster', () => {
  it.runIf(hasPrograms('redis-server')).each(['down', 'SIGTERM'])(
    "keeps Redis's keys on a volume through %s",
    async (way) => {
      const pod = createPod('redis', { image: 'redis:7', volumeMounts }, { volumes });
      const cluster = await startCluster(createClaim('data'), pod);
      const redis = (command: string) =>
        cluster.exec('redis', `redis-cli ${command}`).catch(String);
      await expect.poll(() => redis('set tea green')).toBe('OK');
      if (way === 'down') expect(course(cluster.root, ['cluster', 'down']).err).toBe('');
      else process.kill(cluster.cluster.pid, 'SIGTERM');
      await expect.poll(() => existsSync(new ClusterFolder(cluster.root).lockFile)).toBe(false);
      await cluster.up();
      await expect.poll(() => redis('get tea')).toBe('green');
      expect(await cluster.kubectl(['logs', 'redis', '--previous'])).toContain('DB saved on disk');
    },
  );

  it('names the containers that it kills, and lets the others use Services', async () => {
    const cluster = await startCluster(
      createPod('stubborn', trapping(':')),
      createService('stubborn', 80),
      createPod('polite', trapping('sleep 1; getent hosts stubborn; exit 0'), {
        restartPolicy: 'Never',
      }),
    );
    await waitForTrap(cluster, 'stubborn');
    await waitForTrap(cluster, 'polite');
    const { code, err } = course(cluster.root, ['cluster', 'down']);
    expect(code).toBe(0);
    expect(err.match(/default\S+/g)).toEqual(['default/stubborn/app']);
    await cluster.up();
    // It exited with 0, but hasn't finished its work.
    await expect.poll(async () => (await cluster.getPod('polite')).status?.phase).toBe('Failed');
    expect(await cluster.logs('polite')).toContain('stubborn.default.svc');
  });

  it("doesn't wait for containers whose volumes will be deleted", async () => {
    const container = { ...trapping('sleep 8; : > /data/saved; exit'), volumeMounts };
    const cluster = await startCluster(
      createClaim('data'),
      createPod('slow', container, { volumes }),
    );
    await waitForTrap(cluster, 'slow');
    await stopCluster(cluster.root, { force: true });
    const files = readdirSync(new ClusterFolder(cluster.root).disk, { recursive: true });
    expect(files.join()).not.toContain('saved');
  });
});
