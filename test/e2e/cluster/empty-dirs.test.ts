import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ClusterFolder } from '../../../cluster/daemon/cluster-folder.ts';
import { findIsolation } from '../../../cluster/index.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { reportSkipped } from '../../support/report-skipped.ts';
import { hasPrograms } from '../../support/test-images.ts';
import { LessonCluster } from '../lessons/lesson-cluster.ts';

const kubectl = (await findClients(newest))?.kubectl ?? '';
const hasTools = kubectl !== '' && hasPrograms('redis-server');
if (!hasTools) reportSkipped('emptyDir volumes, because kubectl or redis-server is missing');

const redisSpec = {
  containers: [
    {
      name: 'redis',
      image: 'redis:7',
      volumeMounts: [
        { name: 'data', mountPath: '/data' },
        { name: 'cache', mountPath: '/data/cache' },
      ],
    },
  ],
  volumes: [
    { name: 'data', emptyDir: { sizeLimit: '5Mi' } },
    { name: 'cache', emptyDir: { medium: 'Memory' } },
  ],
};

for (const { name, useBubblewrap, dropsRoot } of [
  { name: 'with bubblewrap', useBubblewrap: true, dropsRoot: false },
  { name: 'with bubblewrap, as an ordinary user', useBubblewrap: true, dropsRoot: true },
  { name: 'without bubblewrap', useBubblewrap: false, dropsRoot: true },
]) {
  const canRun = hasTools && (!useBubblewrap || findIsolation().isAvailable);
  describe.runIf(canRun)(`an emptyDir ${name}`, () => {
    let cluster: LessonCluster;
    let folder: ClusterFolder;
    beforeAll(() => {
      cluster = new LessonCluster(kubectl, useBubblewrap, !useBubblewrap, dropsRoot);
      folder = new ClusterFolder(cluster.workspace);
    });
    afterAll(() => cluster.close());

    async function run(command: string, ...shows: string[]): Promise<void> {
      expect(await cluster.runSteps([{ command, shows }])).toBeNull();
    }

    /** Retries a script in a Pod until it prints this line. */
    async function exec(pod: string, script: string, line: string): Promise<void> {
      const command = `kubectl exec ${pod} -- sh -c 'cd "$POD_FILES/data" && ${script}'`;
      await run(`until ${command} | grep -x ${line}; do sleep 1; done`, line);
    }

    async function startRedis(pod: string): Promise<void> {
      const overrides = JSON.stringify({ spec: redisSpec });
      await run(`kubectl run ${pod} --image=redis:7 --overrides='${overrides}'`);
    }

    function listPodsWithVolumes(): string[] {
      const paths = ['node-1', 'node-2'].map((node) => folder.emptyDirsOf(node));
      return paths.filter(existsSync).flatMap((path) => readdirSync(path));
    }

    it("keeps Redis's keys through down, up and a crash, and goes with its Pod", async () => {
      await startRedis('redis');
      await exec('redis', 'touch cache/note && redis-cli set tea green', 'OK');
      await run('npx course cluster down');
      await run('npx course cluster up');
      await exec('redis', 'redis-cli get tea', 'green');
      await exec('redis', 'echo cache:$(ls cache/)', 'cache:');

      await exec('redis', 'mkdir -p a/b && chmod 0 a/b a && echo locked', 'locked');
      process.kill(JSON.parse(readFileSync(folder.running, 'utf8')).pid, 'SIGKILL');
      await run('npx course cluster up');
      await exec('redis', 'redis-cli get tea', 'green');

      expect(listPodsWithVolumes()).toHaveLength(1);
      await run('kubectl delete pod redis --now');
      await expect.poll(listPodsWithVolumes).toEqual([]);
    });

    if (useBubblewrap)
      it('counts files in a directory that nobody can list', async () => {
        await startRedis('hoarder');
        const script = 'mkdir -m 300 a; (sleep 1; head -c 6M /dev/zero > a/b) >&- 2>&- & echo OK';
        await exec('hoarder', script, 'OK');
        await run('kubectl describe pod hoarder', '…"data" exceeds the limit "5Mi"…');
        await expect.poll(listPodsWithVolumes).toEqual([]);
      });
  });
}
