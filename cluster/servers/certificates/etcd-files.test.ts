import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { etcdFiles, keepEtcdCertificates } from './etcd-files.ts';

const now = Date.parse('2026-12-01T12:00:00Z');
const year = 365 * 24 * 3_600_000;
let folder: string;
beforeEach(() => {
  folder = join(mkdtempSync(join(tmpdir(), 'etcd-files-')), 'etcd');
});
afterEach(() => rmSync(join(folder, '..'), { recursive: true }));

it('a cluster keeps the certificates of its etcd, so that open shells go on working', () => {
  const made = keepEtcdCertificates(folder, now);
  expect(keepEtcdCertificates(folder, now + year)).toEqual(made);
});

it('only their owner can read them', () => {
  keepEtcdCertificates(folder, now);
  expect(statSync(folder).mode & 0o077).toBe(0);
  const modes = readdirSync(folder).map((name) => statSync(join(folder, name)).mode & 0o777);
  expect(modes).toEqual([0o600, 0o600, 0o600, 0o600, 0o600]);
});

it.each([
  ['are too old', now + 11 * year, () => {}],
  ['are not valid yet', now - year, () => {}],
  ['miss a file', now, () => rmSync(etcdFiles(folder).client.key)],
  ['have an empty file', now, () => writeFileSync(etcdFiles(folder).authority, '')],
])('certificates that %s are replaced by new ones that hold', (_, later, spoil) => {
  const old = keepEtcdCertificates(folder, now);
  spoil();
  const made = keepEtcdCertificates(folder, later);
  expect(made.authority).not.toBe(old.authority);
  expect(keepEtcdCertificates(folder, later)).toEqual(made);
});

it('a key that belongs to another certificate is noticed', () => {
  const old = keepEtcdCertificates(folder, now);
  writeFileSync(etcdFiles(folder).server.key, old.client.key);
  expect(keepEtcdCertificates(folder, now)).not.toEqual(old);
});
