// The host changes under a running cluster. The cluster has a mount namespace of its own, in which
// /etc and /usr are overlays, so the real ones stay as they are.
import { chmodSync, cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { courseRoot } from '../../../grader/index.ts';
import { isRoot } from '../../../grader/sandbox/host.ts';
import {
  canRunImages,
  createPod,
  ImageCluster,
} from '../../../test/e2e/cluster/loaded-images/image-cluster.ts';
import { reportSkipped } from '../../../test/support/report-skipped.ts';
import { hasImages, hasPrograms } from '../../../test/support/test-images.ts';

/** Only exists in the cluster's namespace. */
const marker = '/etc/course-test-overlay';
const imitateHost = `
mkdir "$0/layers" "$0/tmp" "$0/run"
mount -t tmpfs layers "$0/layers"
for name in etc usr; do
  mkdir "$0/layers/$name" "$0/layers/$name-work"
  mount -t overlay -o "lowerdir=/$name,upperdir=$0/layers/$name,workdir=$0/layers/$name-work" host /$name
done
touch ${marker}
export TMPDIR="$0/tmp" XDG_RUNTIME_DIR="$0/run"`;

/** Replaces files and directories by renaming a copy over them, as package managers do. */
const defineReplace = `
replace() {
  for path; do
    [ -e "$path" ] || continue
    cp -aH "$path" "$path.new"
    [ -d "$path" ] && rm -r "$path"
    mv -fT "$path.new" "$path"
  done
}`;

/** In each script, `$0` is the test's directory and `$1` is the course's. */
const changes = {
  'installing a library': 'replace /etc/ld.so.cache',
  'changing the time zone': 'replace "$(realpath /etc/localtime)" /etc/localtime',
  'joining another network':
    "replace /etc/hosts; rm -f /etc/resolv.conf; echo 'nameserver 127.0.0.9' >/etc/resolv.conf",
  'upgrading bubblewrap and util-linux': 'cd /usr/bin; replace bwrap setpriv unshare mount script',
  'upgrading the shells': 'replace /usr/bin/bash "$(realpath /bin/sh)"',
  'replacing accounts and certificates': 'replace /etc/passwd /etc/group /etc/ssl /etc/pki',
  'replacing the alternatives': 'replace /etc/alternatives',
  'cleaning temporary files': 'rm -r "$0/tmp" "$0/run"',
  'removing the course': 'mount -t tmpfs empty "$1/dist"; mount -t tmpfs empty "$1/node_modules"',
  'upgrading Node': 'replace "$0/node/bin/node"',
  'removing Node': 'rm -r "$0/node"',
};

const stopFile = `"\${TMPDIR:-/tmp}/stop"`;
const awaitStop = `until [ -e ${stopFile} ]; do sleep 0.2; done`;
/** What each Pod runs, and a command that checks it. `nginx` is one of our Node programs. */
const pods = {
  supplied: { image: 'nginx', main: `nginx & ${awaitStop}`, check: 'wget -qO- localhost' },
  loaded: { image: 'shop:1', main: awaitStop, check: 'ls /' },
};

if (!isRoot()) reportSkipped('imitating changes to the host needs root');
const canTest = isRoot() && canRunImages && hasImages('shop:1') && hasPrograms('nsenter', 'wget');

describe.skipIf(!canTest).for([
  ['with bubblewrap', true],
  ['without bubblewrap', false],
] as const)('a running Pod %s', ([, isIsolated]) => {
  const names = isIsolated ? (['supplied', 'loaded'] as const) : (['supplied'] as const);
  let folder: string;
  let cluster: ImageCluster;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'host-'));
    chmodSync(folder, 0o755);
    const node = join(folder, 'node', 'bin', 'node');
    cpSync(process.execPath, node);
    cluster = new ImageCluster();
    if (isIsolated) cluster.load('shop:1');
    const setup = isIsolated ? imitateHost : `${imitateHost}\nrm /usr/bin/bwrap`;
    await cluster.upInMountNamespace(setup, folder, node);
    await cluster.apply(...names.map(createProbedPod));
    await cluster.waitFor('Ready', ...names);
  });
  afterAll(async () => {
    await cluster.remove();
    rmSync(folder, { recursive: true });
  });

  it.for(Object.entries(changes))('stays ready and runs commands after %s', async ([, change]) => {
    const script = `set -e; test -e ${marker}\n${defineReplace}\n${change}`;
    const enter = ['--mount', '--target', `${cluster.cluster.pid}`];
    await execa('nsenter', [...enter, 'sh', '-c', script, folder, courseRoot]);
    for (const name of names) {
      await cluster.exec(name, pods[name].check);
      expect(await cluster.getState(name)).toBe('Ready');
    }
  });

  it('restarts its container after all of that', async () => {
    for (const name of names) await cluster.exec(name, `touch ${stopFile}`).catch(() => {});
    for (const name of names) {
      const getStatus = async () => (await cluster.getPod(name)).status?.containerStatuses?.[0];
      await expect
        .poll(getStatus, { timeout: 90_000 })
        .toMatchObject({ restartCount: 1, ready: true });
    }
  });

  if (isIsolated)
    it('still has bash as its shell', async () => {
      expect(await cluster.exec('supplied', '[[ -n $BASH_VERSION ]] && echo bash')).toBe('bash');
    });

  if (isIsolated && existsSync('/etc/alternatives/awk'))
    it('says how to get a program back whose directory was replaced', async () => {
      await expect(cluster.kubectl(['exec', 'supplied', '--', 'awk'])).rejects.toThrow(
        "This computer's /etc/alternatives was replaced after the Pod started",
      );
    });

  it(`is joined by a new Pod that ${isIsolated ? 'asks for a restart' : 'runs'}`, async () => {
    await cluster.apply(createPod('new', { image: 'nginx' }, { restartPolicy: 'Never' }));
    const getStatus = async () => JSON.stringify((await cluster.getPod('new')).status);
    const expected = isIsolated ? /no longer exists.*npx course cluster up/ : /"ready":true/;
    await expect.poll(getStatus, { timeout: 90_000 }).toMatch(expected);
  });
});

function createProbedPod(name: keyof typeof pods) {
  const { image, main, check } = pods[name];
  const exec = { command: ['sh', '-c', check] };
  const readinessProbe = { exec, periodSeconds: 1, timeoutSeconds: 60, failureThreshold: 1 };
  return createPod(name, { image, command: ['sh', '-c', main], readinessProbe });
}
