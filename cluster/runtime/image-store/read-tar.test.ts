import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { readTar } from './read-tar.ts';
import { packTar } from './testing/build-archive.ts';

it("reports a full disk as such, and doesn't blame the archive", async () => {
  const path = join(createTempDir('tar-'), 'layer.tar');
  const tar = await packTar({ large: Buffer.alloc(3e6) });
  writeFileSync(path, tar);
  const fullDisk = Object.assign(new Error('ENOSPC'), { code: 'ENOSPC', syscall: 'write' });
  const reading = readTar(
    { path, start: 0, size: tar.length },
    { onData() {} },
    async (_, contents) => {
      for await (const _chunk of contents) throw fullDisk;
    },
  );
  await expect(reading).rejects.toBe(fullDisk);
});
