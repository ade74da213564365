import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { lackFor, missingModules } from './lacks.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-enclosure-'));
const bundle = join(folder, 'left-open.mjs');
beforeAll(() => {
  const entryPoints = [join(import.meta.dirname, 'programs/left-open.ts')];
  buildSync({ entryPoints, outfile: bundle, bundle: true, platform: 'node', format: 'esm' });
});
afterAll(() => rmSync(folder, { recursive: true }));

const lack = lackFor('');

it.skipIf(lack)('nothing is left of an enclosure whose owner was killed', async () => {
  const owner = spawn(process.execPath, [bundle], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [line] = await once(owner.stdout, 'data');
  const inside: number[] = JSON.parse(String(line));
  expect(inside.length).toBeGreaterThanOrEqual(3);
  expect(inside.filter(isAlive)).toEqual(inside);
  owner.kill('SIGKILL');
  await vi.waitFor(() => expect(inside.filter(isAlive)).toEqual([]), 10_000);
  expect(spawnSync('ip', ['netns'], { encoding: 'utf8' }).stdout).not.toContain('left');
});

/** A dead process that nobody has buried yet does not live. */
function isAlive(pid: number): boolean {
  const status = `/proc/${pid}/status`;
  return existsSync(status) && !/^State:\s+Z/m.test(readFileSync(status, 'utf8'));
}

it('a kernel that lacks a match is told from rules that are wrong', () => {
  const rule = (match: string) => `*nat\n-A OUTPUT ${match} -j ACCEPT\nCOMMIT\n`;
  expect(
    missingModules('Warning: Extension statistic revision 0 not supported, missing kernel module?'),
  ).toEqual(['statistic']);
  if (lack) return;
  expect(lackFor(rule('-m dice'))).toBe("the kernel's iptables modules dice");
  expect(lackFor(rule('-s nowhere.invalid'))).toBeUndefined();
});
