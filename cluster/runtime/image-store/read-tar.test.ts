import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../../../platform/index.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { type FileRange, isCompressed, readTar } from './read-tar.ts';
import { packTar } from './testing/build-archive.ts';

function save(bytes: Buffer): FileRange {
  const path = join(createTempDir('tar-'), 'layer.tar');
  writeFileSync(path, bytes);
  return { path, start: 0, size: bytes.length };
}

it("reports a full disk as such, and doesn't blame the archive", async () => {
  const range = save(await packTar({ large: Buffer.alloc(3e6) }));
  const fullDisk = Object.assign(new Error('ENOSPC'), { code: 'ENOSPC', syscall: 'write' });
  const reading = readTar(range, { onData() {} }, async (_, contents) => {
    for await (const _chunk of contents) throw fullDisk;
  });
  await expect(reading).rejects.toBe(fullDisk);
});

it("reports a limit as such, and doesn't call the archive damaged", async () => {
  const tooLarge = new UsageError('Too large.', 'Use a smaller image.');
  const onData = () => {
    throw tooLarge;
  };
  await expect(readTar(save(await packTar({ a: '' })), { onData }, () => {})).rejects.toBe(
    tooLarge,
  );
});

describe('zstd', () => {
  /** Wraps a small file in a zstd frame with one uncompressed block (RFC 8878, section 3.1.1). */
  async function saveFrame(): Promise<FileRange> {
    const tar = await packTar({ 'bin/sh': 'shell' });
    const header = Buffer.from('28b52ffd0050000000', 'hex');
    header.writeUIntLE((tar.length << 3) | 1, 6, 3);
    return save(Buffer.concat([header, tar]));
  }

  async function listNames(range: FileRange): Promise<string[]> {
    const names: string[] = [];
    await readTar(range, { onData() {} }, ({ name }) => void names.push(name));
    return names;
  }

  it('counts as compressed', async () => {
    expect(isCompressed(await saveFrame())).toBe(true);
  });

  it('is read', async () => {
    expect(await listNames(await saveFrame())).toEqual(['bin/sh']);
  });
});
