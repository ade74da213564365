import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { readNextChunk } from '../../support/read-next-chunk.ts';
import { findMissingSupport, parseMissingModules } from './find-missing-support.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-enclosure-'));
const bundle = join(folder, 'left-open.mjs');
beforeAll(() => {
  const entryPoints = [join(import.meta.dirname, 'programs/left-open.ts')];
  buildSync({ entryPoints, outfile: bundle, bundle: true, platform: 'node', format: 'esm' });
});
afterAll(() => rmSync(folder, { recursive: true }));

const missingSupport = findMissingSupport('');

it.skipIf(missingSupport)(
  'leaves no processes or namespaces behind when the owner is killed',
  async () => {
    const owner = spawn(process.execPath, [bundle], { stdio: ['ignore', 'pipe', 'inherit'] });
    const line = await readNextChunk(owner.stdout);
    const innerPids: number[] = JSON.parse(line);
    expect(innerPids.length).toBeGreaterThanOrEqual(3);
    expect(innerPids.filter(isAlive)).toEqual(innerPids);
    owner.kill('SIGKILL');
    await vi.waitFor(() => expect(innerPids.filter(isAlive)).toEqual([]), 10_000);
    expect(spawnSync('ip', ['netns'], { encoding: 'utf8' }).stdout).not.toContain('left');
  },
);

/** Zombie processes count as dead. */
function isAlive(pid: number): boolean {
  const status = `/proc/${pid}/status`;
  return existsSync(status) && !/^State:\s+Z/m.test(readFileSync(status, 'utf8'));
}

it('distinguishes a missing kernel module from invalid rules', () => {
  const rule = (match: string) => `*nat\n-A OUTPUT ${match} -j ACCEPT\nCOMMIT\n`;
  expect(
    parseMissingModules(
      'Warning: Extension statistic revision 0 not supported, missing kernel module?',
    ),
  ).toEqual(['statistic']);
  if (missingSupport) return;
  expect(findMissingSupport(rule('-m dice'))).toBe("the kernel's iptables modules dice");
  expect(findMissingSupport(rule('-s nowhere.invalid'))).toBeUndefined();
});
