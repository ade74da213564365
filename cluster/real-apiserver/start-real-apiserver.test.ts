import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { getEtcdCertificatePaths } from '../servers/certificates/etcd-files.ts';
import { startRealApiserver } from './start-real-apiserver.ts';

it('reports the end of the log if the binary exits immediately, and writes no kubeconfig', async () => {
  const root = createTempDir('course real ');
  const binary = join(root, 'kube-apiserver');
  writeFileSync(binary, '#!/bin/sh\necho "unknown flag" >&2\nexit 1\n', { mode: 0o755 });
  await expect(
    startRealApiserver(root, { etcd: [], etcdFiles: getEtcdCertificatePaths(root) }, binary),
  ).rejects.toThrow("didn't become ready. Its log ends with:\nunknown flag\n");
  expect(existsSync(join(root, '.course', 'cluster', 'real.kubeconfig'))).toBe(false);
});
