import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { splitCases } from '../../../test/support/nightly.ts';
import { writeTarGz, writeZip } from '../../testing/write-archives.ts';
import { downloadLimits, formatCount } from '../../uploads/unpacking/download-limits.ts';
import { checkDownload } from './check-download.ts';
import { findDownload } from './find-download.ts';
import { unpack } from './unpack.ts';

let root: string;
const at = (path: string) => join(root, path);
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'unpack '));
});
afterEach(() => rmSync(root, { recursive: true }));

it.each(['a.zip', 'a.tar.gz'])(
  'preserves the names, hidden files and modification times in %s',
  async (name) => {
    const files = { 'Jürgen/a.ts': 'a', 'Jürgen/.git/HEAD': 'ref' };
    const time = new Date('2020-11-20T09:00:00Z');
    if (name === 'a.zip') await writeZip(at(name), files, {}, time);
    else await writeTarGz(at(name), files, [], time);
    await unpack(at(name), at('to'));
    expect(readFileSync(at('to/Jürgen/.git/HEAD'), 'utf8')).toBe('ref');
    for (const path of ['to/Jürgen', 'to/Jürgen/a.ts'])
      expect(statSync(at(path)).mtime).toEqual(time);
  },
);

it.runIf(process.platform === 'linux')(
  "preserves the bytes of a name that isn't UTF-8",
  async () => {
    await writeZip(at('a.zip'), { 'JXrgen-Y-a.ts': 'a' });
    const packed = readFileSync(at('a.zip'), 'latin1').replaceAll('JXrgen-Y-', 'J\x81rgen-Y\\');
    writeFileSync(at('a.zip'), packed, 'latin1');
    await unpack(at('a.zip'), at('to'));
    expect(readdirSync(at('to'), 'latin1')).toEqual(['J\x81rgen-Y']);
  },
);

it('replaces a symlink with a placeholder file', async () => {
  await writeTarGz(at('a.tgz'), {}, [{ name: 'ada', type: 'symlink', linkname: root }]);
  await unpack(at('a.tgz'), at('to'));
  const unpacked = readdirSync(at('to'), { withFileTypes: true });
  expect(unpacked.map((one) => [one.name, one.isFile()])).toEqual([['ada.lnk', true]]);
});

it.each([
  ['points outside the archive', () => writeTarGz(at('a.tgz'), { 'a.ts': 'a', '../b.ts': 'b' })],
  ['contains "./a.ts" twice', () => writeTarGz(at('a.tgz'), { 'a.ts': 'a', './a.ts': 'b' })],
  ["it's truncated, damaged", async () => writeFileSync(at('a.tgz'), 'Rar!')],
  ["it's empty", () => writeTarGz(at('a.tgz'), {})],
])('leaves nothing behind when it fails with: %s', async (cause, write) => {
  await write();
  await expect(unpack(at('a.tgz'), at('to'))).rejects.toThrow(cause);
  expect(readdirSync(root)).toEqual(['a.tgz']);
});

it('rejects a small archive that claims to contain gigabytes', async () => {
  await writeZip(at('a.zip'), { 'a.ts': 'a' });
  const packed = readFileSync(at('a.zip'));
  packed.writeUInt32LE(2 ** 31, packed.indexOf('PK\x01\x02') + 24);
  writeFileSync(at('a.zip'), packed);
  await expect(unpack(at('a.zip'), at('to'))).rejects.toThrow(
    /unpacks to at least 2,048 MiB, [\d,]+ times its size, but the limit is 200 times/,
  );
  expect(readdirSync(root)).toEqual(['a.zip']);
});

// Archives that exceed the real limit take seconds to write, so the nightly tier tests that.
for (const [limit, tier] of splitCases([1000, downloadLimits.submissions]))
  describe(`with a limit of ${limit} submissions`, tier, () => {
    const tooMany = Array.from({ length: limit + 1 }, (_, at) => at);
    const manyFiles = (name: (at: number) => string) =>
      Object.fromEntries(tooMany.map((at) => [name(at), '']));
    const hasTooMany = `has ${formatCount(limit + 1)} submissions`;

    beforeEach(() => {
      const spy = vi.spyOn(downloadLimits, 'submissions', 'get').mockReturnValue(limit as never);
      return () => spy.mockRestore();
    });

    it.each([
      ['a.zip', ''],
      ['a.tgz', 'Week 1/all/'],
    ])('rejects too many submissions in %s/%s before it writes anything', async (name, folder) => {
      const files = { 'assignment.json': '{}', ...manyFiles((at) => `${folder}${at}.ts`) };
      await (name === 'a.zip' ? writeZip : writeTarGz)(at(name), files);
      await expect(unpack(at(name), at('out/to'))).rejects.toThrow(
        `${hasTooMany}, but the limit is ${formatCount(limit)}`,
      );
      expect(readdirSync(root)).toEqual([name]);
    });

    it.each<[string, (at: number) => string]>([
      ['a class on Canvas', (at) => `learner_${1000 + (at % (limit / 10))}_${50_000 + at}_a.ts`],
      ["one student's oversized folder", (at) => `ada/${at}.txt`],
    ])("doesn't count files as submissions for %s", async (_, name) => {
      await writeTarGz(at('a.tgz'), { ...manyFiles(name), 'ben.ts': '' });
      expect(await checkDownload(at('a.tgz'))).toBe(tooMany.length + 1);
    });

    it('rejects an unpacked folder with too many submissions', async () => {
      for (const number of tooMany) writeFileSync(at(`${number}.ts`), '');
      await expect(findDownload(root, [], null)).rejects.toThrow(hasTooMany);
    });
  });
