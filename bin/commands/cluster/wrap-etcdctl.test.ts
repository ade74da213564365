import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { prependPath } from './environment.ts';
import { wrapEtcdctl } from './wrap-etcdctl.ts';

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'course etcdctl-'));
  vi.stubEnv('PATH', home);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

/** Runs a line in a shell that has read `cluster env` of these clusters. */
function run(line: string, clusters = ['a', 'b', 'a']) {
  const real =
    '#!/bin/sh\necho "$ETCDCTL_ENDPOINTS,$ETCDCTL_CACERT,$ETCDCTL_CERT,$ETCDCTL_KEY $#"\n';
  writeFileSync(join(home, 'etcdctl'), real, { mode: 0o755 });
  const paths = clusters.map((name) =>
    prependPath(wrapEtcdctl({ kubeconfig: join(home, name, 'kubeconfig') })!),
  );
  const env = {
    PATH: home,
    ETCDCTL_ENDPOINTS: 'e',
    ETCDCTL_CACERT: 'a',
    ETCDCTL_CERT: 'c',
    ETCDCTL_KEY: 'k',
  };
  return spawnSync('/bin/sh', ['-c', [...paths, line].join('\n')], { env, encoding: 'utf8' });
}

it.each([
  ['get "a b" --keys-only', 'e,a,c,k 3'],
  ['--endpoints x --cacert=y --cert z --key=w get a', ',,, 8'],
  ['snapshot save b.db --endpoints=x', ',a,c,k 4'],
  ['put a -- --key', 'e,a,c,k 4'],
])('etcdctl %s has only the variables for which it has no flag', (words, seen) => {
  expect(run(`etcdctl ${words}`)).toMatchObject({ stdout: `${seen}\n`, stderr: '' });
});

it.each([' ', '='])('the paths of an exam are answered with those of this cluster', (gap) => {
  const { stderr } = run(`etcdctl --cacert${gap}/etc/kubernetes/none/ca.crt get a`, ['a']);
  expect(stderr.match(/--cacert="\$ETCDCTL_CACERT"/g)).toHaveLength(1);
});

it('a computer without etcdctl does not seem to have one', () => {
  expect(wrapEtcdctl({ kubeconfig: join(home, 'kubeconfig') })).toBeUndefined();
});
