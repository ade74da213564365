import { existsSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { buildVolume } from '../../libraries/kit/volumes/new-volume.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { reclaimVolumes } from './reclaim-volumes.ts';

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

it("doesn't follow a symlink that leads off the disk", async () => {
  const disk = createTempDir('disk-');
  const outside = createTempDir('outside-');
  mkdirSync(join(outside, 'pvc-1'));
  mkdirSync(join(disk, 'host/var/lib'), { recursive: true });
  symlinkSync(outside, join(disk, 'host/var/lib/volumes'));
  await deleteVolume(disk, 'Delete');
  expect(existsSync(join(outside, 'pvc-1'))).toBe(true);
});
