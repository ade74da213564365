import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { etcdFiles } from '../servers/certificates/etcd-files.ts';
import { startRealApiserver } from './start-real-apiserver.ts';

it('a program that ends at once is reported with its last words, and leaves no kubeconfig', async () => {
  const root = mkdtempSync(join(tmpdir(), 'course real '));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const program = join(root, 'kube-apiserver');
  writeFileSync(program, '#!/bin/sh\necho "unknown flag" >&2\nexit 1\n', { mode: 0o755 });
  await expect(
    startRealApiserver(root, { etcd: [], etcdFiles: etcdFiles(root) }, program),
  ).rejects.toThrow("didn't become ready. Its log ends with:\nunknown flag\n");
  expect(existsSync(join(root, '.course', 'cluster', 'real.kubeconfig'))).toBe(false);
});
