import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { formatInstallResult } from '../../../bin/commands/cluster/install.ts';
import { course } from '../../../bin/testing/course-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-install-'));
const workspace = join(folder, 'my-cluster');
const cluster = (...args: string[]) => course(workspace, ['cluster', ...args]);

beforeAll(() => void course(folder, ['init']));
afterAll(() => {
  cluster('down', '--delete');
  rmSync(folder, { recursive: true, force: true });
});

it('installs, upgrades and uninstalls a chart', () => {
  expect(cluster('install', 'hello').err).toContain("Your cluster isn't running.");
  expect(cluster('up', '--nodes', '1').code).toBe(0);
  const valueFlags = ['--set', 'image=web:2', '--set-string', 'replicas=0'];
  expect(cluster('install', 'hello', ...valueFlags, '--dry-run').out).toContain('image: web:2');
  expect(cluster('install', 'hello').out).toContain('The release "hello" was installed.');
  expect(cluster('install', 'hello').out).toContain('upgraded to revision 2');
  expect(cluster('install', 'hello', '--set', 'x')).toMatchObject({
    code: 2,
    err: expect.stringContaining('"x" cannot be read: x has no value.'),
  });
  expect(cluster('uninstall', 'hello').out).toContain('deleted    Deployment hello');
});

it("prints the outcome for each object, followed by the chart's notes", () => {
  const outcomes = [
    { action: 'created', kind: 'Service', name: 'web' },
    { action: 'unchanged', kind: 'Deployment', name: 'web' },
  ] as const;
  const release = { name: 'web', manifest: '', notes: 'Visit it.', outcomes };
  expect(formatInstallResult({ ...release, revision: 2 })).toBe(
    [
      'The release "web" was upgraded to revision 2.',
      '',
      '  created    Service web',
      '  unchanged  Deployment web',
      '',
      'Visit it.',
      '',
    ].join('\n'),
  );
});
