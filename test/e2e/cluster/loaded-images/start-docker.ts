import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished } from 'vitest';
import { removeTree } from '../../../../platform/index.ts';
import { reportSkipped } from '../../../support/report-skipped.ts';

/** Where `scripts/install-programs.sh` unpacks Docker, so that no service starts. */
const root = '/usr/local/lib/course-test-docker';
export const dockerPath = `${root}/usr/bin:${root}/usr/sbin`;

/** The empty directories keep the daemon away from the settings and sockets of any other one. */
const script = `for dir in /run /opt /etc/docker; do mount -t tmpfs none $dir || exit; done
exec dockerd --host "unix://$0/socket" --data-root "$0/data" --storage-driver vfs \
  --bridge none --iptables=false --ip-forward=false --ip-masq=false`;

/** Reports a skip unless `startDocker` can work here. */
export function hasDocker(): boolean {
  const canStart = existsSync(root) && process.getuid?.() === 0;
  if (!canStart) reportSkipped('a Docker daemon needs root and install-programs.sh --nightly');
  return canStart;
}

/** Starts a Docker daemon for the current test, and returns its DOCKER_HOST. */
export async function startDocker(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'docker-'));
  const daemon = execa('unshare', ['--mount', 'sh', '-c', script, folder], {
    env: { PATH: `${dockerPath}:${process.env.PATH}` },
    extendEnv: false,
    reject: false,
    forceKillAfterDelay: 30_000,
  });
  onTestFinished(async () => {
    daemon.kill();
    await daemon;
    removeTree(folder);
  });
  let log = '';
  daemon.stderr.on('data', (chunk) => (log += chunk));
  await expect.poll(() => log).toContain('API listen on');
  return `unix://${folder}/socket`;
}
