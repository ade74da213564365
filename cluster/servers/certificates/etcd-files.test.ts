import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { ensureEtcdCertificates, getEtcdCertificatePaths } from './etcd-files.ts';

const now = Date.parse('2026-12-01T12:00:00Z');
const year = 365 * 24 * 3_600_000;
let folder: string;
beforeEach(() => {
  folder = join(createTempDir('etcd-files-'), 'etcd');
});

it('reuses existing certificates, so that open shells keep working', () => {
  const created = ensureEtcdCertificates(folder, now);
  expect(ensureEtcdCertificates(folder, now + year)).toEqual(created);
});

it('makes the files readable only by their owner', () => {
  ensureEtcdCertificates(folder, now);
  expect(statSync(folder).mode & 0o077).toBe(0);
  const modes = readdirSync(folder).map((name) => statSync(join(folder, name)).mode & 0o777);
  expect(modes).toEqual([0o600, 0o600, 0o600, 0o600, 0o600]);
});

it.each([
  ['are too old', now + 11 * year, () => {}],
  ['are not valid yet', now - year, () => {}],
  ['are missing a file', now, () => rmSync(getEtcdCertificatePaths(folder).client.key)],
  ['have an empty file', now, () => writeFileSync(getEtcdCertificatePaths(folder).authority, '')],
])('replaces certificates that %s', (_, later, corrupt) => {
  const old = ensureEtcdCertificates(folder, now);
  corrupt();
  const created = ensureEtcdCertificates(folder, later);
  expect(created.authority).not.toBe(old.authority);
  expect(ensureEtcdCertificates(folder, later)).toEqual(created);
});

it("replaces the certificates if a key doesn't match", () => {
  const old = ensureEtcdCertificates(folder, now);
  writeFileSync(getEtcdCertificatePaths(folder).server.key, old.client.key);
  expect(ensureEtcdCertificates(folder, now)).not.toEqual(old);
});
