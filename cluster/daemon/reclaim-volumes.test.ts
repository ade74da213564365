import { existsSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { buildVolume } from '../../libraries/kit/volumes/new-volume.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { EmptyDirs } from '../runtime/isolation/empty-dirs.ts';
import { reclaimEmptyDirs, reclaimVolumes } from './reclaim-volumes.ts';

/** Provisions the volume `pvc-1`, and reports that it was deleted. */
function deleteVolume(disk: string, reclaimPolicy: string): Promise<void> {
  const claim = { metadata: { name: 'data', uid: '1' } };
  const storageClass = { metadata: { name: 'standard' }, reclaimPolicy };
  const object = buildVolume(claim as never, storageClass as never);
  async function* watch<T>() {
    yield { type: 'DELETED' as const, object: object as T };
  }
  return reclaimVolumes({ watch }, disk);
}

it.each([
  ['Delete', false],
  ['Retain', true],
])("with the policy %s, a provisioned volume's files remain: %s", async (policy, remains) => {
  const disk = createTempDir('disk-');
  const folder = join(disk, 'host/var/lib/volumes/pvc-1');
  mkdirSync(folder, { recursive: true });
  await deleteVolume(disk, policy);
  expect(existsSync(folder)).toBe(remains);
});

it('removes an emptyDir only if neither the kubelet nor the apiserver has its Pod', async () => {
  const emptyDirs = new EmptyDirs(createTempDir('pods-'));
  for (const uid of ['in-api', 'in-kubelet', 'orphan']) emptyDirs.open(uid, 'data', 0o777);
  await reclaimEmptyDirs({ get: () => Promise.reject(new Error('down')) }, emptyDirs, []);
  expect(emptyDirs.listPods()).toHaveLength(3);
  const get = async <T>() => ({ items: [{ metadata: { uid: 'in-api' } }] }) as T;
  await reclaimEmptyDirs({ get }, emptyDirs, ['in-kubelet']);
  expect(emptyDirs.listPods().toSorted()).toEqual(['in-api', 'in-kubelet']);
});

it("doesn't follow a symlink that leads off the disk", async () => {
  const disk = createTempDir('disk-');
  const outside = createTempDir('outside-');
  mkdirSync(join(outside, 'pvc-1'));
  mkdirSync(join(disk, 'host/var/lib'), { recursive: true });
  symlinkSync(outside, join(disk, 'host/var/lib/volumes'));
  await deleteVolume(disk, 'Delete');
  expect(existsSync(join(outside, 'pvc-1'))).toBe(true);
});
