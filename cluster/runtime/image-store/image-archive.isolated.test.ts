import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { archiveLimits } from './budget.ts';
import { ImageArchive, type OpenArchiveOptions } from './image-archive.ts';
import { readRange } from './read-tar.ts';
import { packTar } from './testing/build-archive.ts';

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  // The real standard input is whatever started the tests.
  const statSync = (path: string) =>
    path === '/dev/stdin' ? { isFile: () => false } : fs.statSync(path);
  return { ...fs, statSync };
});

const tar = await packTar({ 'manifest.json': '[]', 'layer.tar': Buffer.alloc(2e6) });

function open(path: string, options: Partial<OpenArchiveOptions> = {}): Promise<ImageArchive> {
  const scratch = createTempDir('scratch-');
  return ImageArchive.open(path, { scratch, limits: archiveLimits, onProgress() {}, ...options });
}

function save(bytes: Buffer): string {
  const path = join(createTempDir('archive-'), 'image.tar');
  writeFileSync(path, bytes);
  return path;
}

it.each([
  ['a plain', tar],
  ['a compressed', gzipSync(tar)],
])('reports the progress through %s archive as a fraction', async (_, bytes) => {
  const fractions: number[] = [];
  await open(save(bytes), { onProgress: (fraction) => fractions.push(fraction) });
  expect(Math.max(...fractions)).toBe(1);
});

it("counts a link's target toward the limit on names", async () => {
  const path = save(await packTar({ a: { type: 'symlink', linkname: 'x'.repeat(99) } }));
  const limits = { ...archiveLimits, pathBytes: 100 };
  await expect(open(path, { limits })).rejects.toThrow('more than 100 bytes');
});

describe('an archive that is piped in', () => {
  function pipe(source: Readable, options?: Partial<OpenArchiveOptions>): Promise<ImageArchive> {
    const stdin = vi.spyOn(process, 'stdin', 'get').mockReturnValue(source as never);
    onTestFinished(() => stdin.mockRestore());
    return open('/dev/stdin', options);
  }

  it('is read like a file, even if it is compressed', async () => {
    const archive = await pipe(Readable.from([gzipSync(tar)]));
    expect(readRange(archive.get('manifest.json')).toString()).toBe('[]');
  });

  it('is cut off at the limit', async () => {
    const limits = { ...archiveLimits, bytes: 1e6 };
    await expect(pipe(Readable.from([tar]), { limits })).rejects.toThrow('more than 1,000,000');
  });

  it('can be cancelled while the sender is silent', async () => {
    const controller = new AbortController();
    const reason = new Error('cancelled');
    const silent = new Readable({ read: () => controller.abort(reason) });
    await expect(pipe(silent, { signal: controller.signal })).rejects.toBe(reason);
  });
});
