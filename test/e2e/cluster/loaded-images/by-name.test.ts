// Every image name here starts with the address of the test's own registry.
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { course } from '../../../../bin/testing/course-process.ts';
import { removeTree } from '../../../../platform/index.ts';
import { createTempDir } from '../../../support/create-temp-dir.ts';
import { nightly } from '../../../support/nightly.ts';
import { getArchive, hasImages, hasPrograms } from '../../../support/test-images.ts';
import { canRunImages, createPod, ImageCluster } from './image-cluster.ts';
import { dockerPath, hasDocker, startDocker } from './start-docker.ts';

const tools = ['docker', 'podman', 'skopeo'];

/** Starts a registry on a free port, and returns its address. */
async function startRegistry() {
  const folder = mkdtempSync(join(tmpdir(), 'registry-'));
  const config = {
    version: '0.1',
    storage: { filesystem: { rootdirectory: folder } },
    http: { addr: '127.0.0.1:0' },
  };
  writeFileSync(join(folder, 'config.json'), JSON.stringify(config));
  const server = execa('docker-registry', ['serve', join(folder, 'config.json')], {
    reject: false,
  });
  let log = '';
  server.stderr.on('data', (chunk) => (log += chunk));
  const findAddress = () => /listening on (127\.0\.0\.1:\d+)/.exec(log)?.[1];
  while (!findAddress()) await once(server.stderr, 'data');
  const stop = async () => {
    server.kill();
    await server;
    removeTree(folder);
  };
  return { address: findAddress()!, stop };
}

/** Returns an environment in which this is the only container tool, and has no images yet. */
function createToolEnvironment(tool: string): Record<string, string> {
  const home = createTempDir('tool-');
  const bin = join(home, 'bin');
  mkdirSync(bin);
  const taken = new Set(tools.filter((each) => each !== tool));
  for (const folder of `${dockerPath}:${process.env.PATH}`.split(delimiter).filter(existsSync)) {
    for (const name of readdirSync(folder).filter((each) => !taken.has(each))) {
      symlinkSync(join(folder, name), join(bin, name));
      taken.add(name);
    }
  }
  const storage = join(home, 'storage.conf');
  writeFileSync(
    storage,
    `[storage]\ndriver = "vfs"\ngraphroot = "${home}/images"\nrunroot = "${home}/run"\n`,
  );
  onTestFinished(() => {
    // Without root, Podman leaves a process behind that holds its user namespace.
    const pidFile = join(home, 'libpod', 'tmp', 'pause.pid');
    if (existsSync(pidFile)) process.kill(Number(readFileSync(pidFile, 'utf8')), 'SIGKILL');
    // Its images have read-only directories.
    removeTree(home);
  });
  return { PATH: bin, HOME: home, XDG_RUNTIME_DIR: home, CONTAINERS_STORAGE_CONF: storage };
}

const canRun = canRunImages && hasImages('shop:1') && hasPrograms('docker-registry', 'skopeo');

describe.skipIf(!canRun)('loading by name', () => {
  let cluster: ImageCluster;
  let registry: Awaited<ReturnType<typeof startRegistry>>;

  beforeAll(async () => {
    cluster = new ImageCluster();
    registry = await startRegistry();
    await cluster.up();
  });
  afterAll(() => Promise.all([cluster.remove(), registry.stop()]));

  it(
    'gets images from Docker, whether it has them or has to pull them',
    nightly,
    async ({ skip }) => {
      if (!hasDocker()) skip();
      const env = { ...createToolEnvironment('docker'), DOCKER_HOST: await startDocker() };
      const docker = (...args: string[]) => execa('docker', args, { env, extendEnv: false });
      const load = (image: string) => course(cluster.root, ['cluster', 'load', image], env);
      const local = `${registry.address}/team/local`;
      const remote = `${registry.address}/team/remote:1`;
      await docker('load', '--input', getArchive('shop:1'));
      for (const name of [local, remote]) await docker('tag', 'shop:1', name);
      await docker('push', remote);
      await docker('rmi', remote);

      expect(load(local)).toMatchObject({
        code: 0,
        err: expect.not.stringContaining('docker pull'),
      });
      expect(load(remote)).toMatchObject({ code: 0, err: expect.stringContaining('docker pull') });
      expect(load(`${registry.address}/team/missing:1`).err).toMatch(/docker: .*manifest unknown/);
      await cluster.apply(
        createPod('local', { image: local, imagePullPolicy: 'IfNotPresent' }),
        createPod('remote', { image: remote }),
      );
      for (const pod of ['local', 'remote'])
        await expect.poll(() => cluster.logs(pod)).toBe('serving v1');
    },
  );

  for (const tool of ['skopeo', 'podman']) {
    describe.skipIf(canRun && !hasPrograms(tool))(`with ${tool}`, () => {
      const load = (image: string) =>
        course(cluster.root, ['cluster', 'load', image], createToolEnvironment(tool));

      it('gets the image from a registry, and Pods run it under that name', async () => {
        const image = `${registry.address}/team/${tool}:1`;
        const source = `docker-archive:${getArchive('shop:1')}`;
        await execa('skopeo', ['copy', '--dest-tls-verify=false', source, `docker://${image}`], {
          env: createToolEnvironment('skopeo'),
        });
        const { code, out, err } = load(image);
        expect(code, err).toBe(0);
        expect(err).toContain(`Trying ${tool}`);
        expect(out).toContain(`Loaded ${image}:`);
        await cluster.apply(createPod(tool, { image }));
        await expect.poll(() => cluster.logs(tool)).toBe('serving v1');
      });

      it('reports a name that the registry lacks', () => {
        const image = `${registry.address}/team/missing:1`;
        const { code, err } = load(image);
        expect(err).toContain(`Couldn't get the image ${image}.`);
        expect(err).toMatch(new RegExp(`${tool}: .*manifest unknown`));
        expect(code).toBe(2);
        expect(course(cluster.root, ['cluster', 'load']).out).not.toContain('missing');
      });
    });
  }
});
