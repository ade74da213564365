import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { getClusterEnvironment } from './environment.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-etcdctl-'));
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

it('sets ETCDCTL_API only for an etcdctl that needs it, because newer ones warn about it', () => {
  const cluster = { kubeconfig: '/kubeconfig', etcd: ['127.0.0.1:1'], etcdFiles: { client: {} } };
  const getApiVariableFor = (script: string) => {
    writeFileSync(join(folder, 'etcdctl'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    return getClusterEnvironment(cluster as never).ETCDCTL_API;
  };
  vi.stubEnv('PATH', `${folder}:/usr/bin:/bin`);
  expect(getApiVariableFor('[ "$ETCDCTL_API" ] || echo "API version: 2"')).toBe('3');
  expect(getApiVariableFor('echo "Error: unknown flag: --version" >&2; exit 1')).toBeUndefined();
  vi.stubEnv('PATH', '');
  expect(getClusterEnvironment(cluster as never).ETCDCTL_API).toBeUndefined();
});
