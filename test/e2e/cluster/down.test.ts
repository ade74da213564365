import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'course-down-'));
const workspace = join(folder, 'my-cluster');
const cluster = (...args: string[]) => course(workspace, ['cluster', ...args]);

beforeAll(() => void course(folder, ['init']));
afterAll(() => {
  cluster('down');
  rmSync(folder, { recursive: true, force: true });
});

it('includes --workspace in the commands that it suggests', () => {
  const inFolder = (...args: string[]) =>
    course(folder, ['cluster', ...args, '--workspace', 'asia']).out;
  course(folder, ['init', 'asia']);
  expect(inFolder('up')).toContain(
    'To stop it and keep its objects, run `npx course cluster down --workspace asia`',
  );
  expect(inFolder('down')).toContain('`npx course cluster up --workspace asia` brings it back');
});

it("keeps a cluster's node count until the cluster is deleted", () => {
  expect(cluster('up', '--nodes', '1')).toMatchObject({ code: 0, err: '' });
  cluster('down');
  expect(cluster('up', '--nodes', '2').err).toContain('keeps its 1 node.');
  expect(cluster('down', '--delete').out).toContain('Deleted your cluster');
  expect(cluster('up', '--nodes', '2')).toMatchObject({ code: 0, err: '' });
});
