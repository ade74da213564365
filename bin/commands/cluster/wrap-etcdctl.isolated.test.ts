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

/** Runs a command line in a shell that has evaluated `cluster env` for each of these clusters. */
function run(line: string, clusters = ['a', 'b', 'a']) {
  const fakeEtcdctl =
    '#!/bin/sh\necho "$ETCDCTL_ENDPOINTS,$ETCDCTL_CACERT,$ETCDCTL_CERT,$ETCDCTL_KEY$ETCDCTL_DISCOVERY_SRV$ETCDCTL_API $#"\n';
  writeFileSync(join(home, 'etcdctl'), fakeEtcdctl, { mode: 0o755 });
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
])('etcdctl %s unsets only the variables that its flags override', (args, expected) => {
  expect(run(`etcdctl ${args}`)).toMatchObject({ stdout: `${expected}\n`, stderr: '' });
});

it.each([' ', '='])(
  "suggests this cluster's certificate flags when given the paths used in the CKA exam",
  (separator) => {
    const { stderr } = run(`etcdctl --cacert${separator}/etc/kubernetes/none/ca.crt get a`, ['a']);
    expect(stderr.match(/--cacert="\$ETCDCTL_CACERT"/g)).toHaveLength(1);
  },
);

it('ignores settings for another etcd', () => {
  expect(run('ETCDCTL_API=2 ETCDCTL_DISCOVERY_SRV=work etcdctl').stdout).toBe('e,a,c,k 0\n');
});

it("writes no wrapper if etcdctl isn't installed", () => {
  expect(wrapEtcdctl({ kubeconfig: join(home, 'kubeconfig') })).toBeUndefined();
});
