import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../../../../test/support/create-temp-dir.ts';
import { checkHostPathType } from './check-host-path-type.ts';

it('creates a DirectoryOrCreate path on a disk that no Pod has used yet', () => {
  const disk = join(createTempDir('cluster-'), 'disk');
  checkHostPathType(disk, { volume: 'data', path: '/a/b', type: 'DirectoryOrCreate' });
  expect(statSync(join(disk, 'host/a/b')).isDirectory()).toBe(true);
});
