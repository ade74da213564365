// Each release ran a cluster with the ConfigMap `note` and the Deployment `web`. From e1bf4cbc on,
// the Deployment `keeper` wrote to a volume, and from 0d69a0a9 on, the Pod `trainer` claimed a GPU.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createCheckReport } from '../../../bin/commands/cluster/check-wording.ts';
import { ClusterFolder } from '../../../cluster/daemon/cluster-folder.ts';
import { readSnapshotFile } from '../../../cluster/index.ts';
import { LiveWorkspace } from '../../support/live-workspace.ts';
import { nightlyUnless } from '../../support/nightly.ts';
import { unpackStoredData } from './stored-data.ts';

const stored = unpackStoredData();
const namespace = '/api/v1/namespaces/default';

/** Runs a script in the Pod whose name starts with `name`, and returns its output if it could. */
async function runInPod({ api, cluster }: LiveWorkspace, name: string, script: string) {
  const { items } = await api.get(`${namespace}/pods`);
  const { metadata } = items.find((pod: { metadata: { name: string } }) =>
    pod.metadata.name.startsWith(name),
  );
  const at = { ...metadata, node: 'node-1', pod: metadata.name, container: 'main' };
  return (await cluster.accessContainer({ at, command: ['sh', '-c', script] })).output.trim();
}

for (const { release, hasVolume, hasGpu } of [
  { release: '9298a763' },
  { release: 'e1bf4cbc', hasVolume: true },
  { release: 'fab300bd', hasVolume: true },
  { release: '0d69a0a9', hasVolume: true, hasGpu: true },
  { release: 'ba41c135', hasVolume: true, hasGpu: true },
])
  it(
    `starts the cluster of ${release} as it was`,
    nightlyUnless(release === 'ba41c135'),
    async () => {
      const workspace = new LiveWorkspace();
      onTestFinished(() => workspace.remove());
      const folder = new ClusterFolder(workspace.root);
      stored.copy(`clusters/${release}`, folder.path);
      const { user } = JSON.parse(readFileSync(join(folder.path, 'settings.json'), 'utf8'));
      await workspace.up();

      expect(folder.readSettings()).toMatchObject({ nodes: 1, user });
      const { api } = workspace;
      expect((await api.get(`${namespace}/configmaps/note`)).data).toEqual({ release });
      const web = await api.get('/apis/apps/v1/namespaces/default/deployments/web');
      expect(web.spec.template.spec.containers).toMatchObject([{ image: 'web' }]);
      const readNote = 'cat "$POD_FILES/data/note"';
      if (hasVolume) await expect.poll(() => runInPod(workspace, 'keeper', readNote)).toBe(release);
      if (hasGpu)
        await expect.poll(() => runInPod(workspace, 'trainer', 'echo $GPU_DEVICE_0')).toBe('gpu-0');
    },
  );

// The learner wrote a note in the Pod `scratch`, and restarted the cluster once.
it('keeps the emptyDir and the restart counts of 0.14.0', async () => {
  const workspace = new LiveWorkspace();
  onTestFinished(() => workspace.remove());
  stored.copy('clusters/0.14.0', new ClusterFolder(workspace.root).path);
  await workspace.up();

  const readNote = 'cat "$POD_FILES/data/note"';
  await expect.poll(() => runInPod(workspace, 'scratch', readNote)).toBe('0.14.0');
  await expect
    .poll(async () => (await workspace.api.get(`${namespace}/pods/scratch`)).status)
    .toMatchObject({
      initContainerStatuses: [{ restartCount: 2 }],
      containerStatuses: [{ restartCount: 2 }],
    });
});

it('reads an etcd snapshot of fab300bd', async () => {
  const { kvs } = (await readSnapshotFile(readFileSync(stored.locate('snapshot.db'))))!;
  const note = kvs.find(({ key }) => key === '/registry/configmaps/default/note')!;
  expect(JSON.parse(note.value).data).toEqual({ release: 'fab300bd' });
});

it('reports a check with the fields of e1bf4cbc', () => {
  const released = JSON.parse(readFileSync(stored.locate('cluster-check.json'), 'utf8'));
  expect(createCheckReport(released.areas, [], undefined)).toMatchObject(released);
});
