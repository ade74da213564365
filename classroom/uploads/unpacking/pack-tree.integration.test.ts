import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { writeFiles } from '../../testing/write-archives.ts';
import { hashBytes, hashTree } from './hash-tree.ts';
import { packTree, unpackTree } from './pack-tree.ts';

let trees: string;
beforeEach(() => {
  trees = mkdtempSync(join(tmpdir(), 'trees-'));
});
afterEach(() => rmSync(trees, { recursive: true }));

const hashFiles = (files: Record<string, string>) =>
  hashTree(
    new Map(Object.entries(files).map(([path, text]) => [path, hashBytes(Buffer.from(text))])),
  );

it('round-trips a submission into a directory named after its hash', () => {
  const files = { 'etcd/lease.ts': 'export {};\r\n', 'own/ünter.ts': '\uFEFF// ü' };
  const from = join(trees, 'from');
  writeFiles(from, files);
  const tree = hashFiles(files);
  unpackTree(packTree(from), trees, tree);
  for (const [path, text] of Object.entries(files))
    expect(readFileSync(join(trees, tree, path), 'utf8')).toBe(text);
});

it("rejects files that don't match the hash, and paths that escape the directory", () => {
  const pack = (files: Record<string, string>) =>
    gzipSync(
      JSON.stringify(
        Object.fromEntries(
          Object.entries(files).map(([path, text]) => [path, Buffer.from(text).toString('base64')]),
        ),
      ),
    );
  expect(() => unpackTree(pack({ 'a.ts': '1' }), trees, 'f'.repeat(32))).toThrow('its hash');
  const inside = join(trees, 'inside');
  mkdirSync(inside);
  const outside = { '../a.ts': '1' };
  expect(() => unpackTree(pack(outside), inside, hashFiles(outside))).toThrow('../a.ts');
  expect(existsSync(join(trees, 'a.ts'))).toBe(false);
});
