import { appendFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { StateFiles } from './state-files.ts';

let folder: string;
beforeEach(() => {
  folder = createTempDir('course-state-');
});

it('keeps appended lines after reopening, even without a close', () => {
  new StateFiles(folder).append(['a', 'b']);
  new StateFiles(folder).append(['c']);
  expect(new StateFiles(folder).read()).toEqual({ snapshot: [], log: ['a', 'b', 'c'] });
});

it('replaces the earlier log with a snapshot', () => {
  const files = new StateFiles(folder);
  files.append(['a']);
  files.replace(['all']);
  files.append(['b']);
  files.close();
  expect(new StateFiles(folder).read()).toEqual({ snapshot: ['all'], log: ['b'] });
});

it('ignores an unfinished snapshot', () => {
  const files = new StateFiles(folder);
  files.append(['a']);
  writeFileSync(join(folder, 'snapshot.1.part'), 'al');
  expect(new StateFiles(folder).read()).toEqual({ snapshot: [], log: ['a'] });
});

it('drops a partially written line and keeps later lines intact', () => {
  new StateFiles(folder).append(['a']);
  appendFileSync(join(folder, 'log.0'), '{"b');
  new StateFiles(folder).append(['c']);
  expect(new StateFiles(folder).read().log).toEqual(['a', 'c']);
});

it('keeps only the current and previous generation, and removes crash leftovers', () => {
  const files = new StateFiles(folder);
  for (const content of ['1', '2', '3']) files.replace([content]);
  files.close();
  for (const name of ['snapshot.1', 'log.1', 'log.4', 'snapshot.4.part'])
    writeFileSync(join(folder, name), '');
  expect(new StateFiles(folder).read()).toEqual({ snapshot: ['3'], log: [] });
  expect(readdirSync(folder).sort()).toEqual([
    'log.2',
    'log.3',
    'snapshot.2',
    'snapshot.2.sha256',
    'snapshot.3',
    'snapshot.3.sha256',
  ]);
});

it("changes nothing if a snapshot can't be written", () => {
  const files = new StateFiles(folder);
  files.append(['a']);
  mkdirSync(join(folder, 'snapshot.1.part'));
  expect(() => files.replace(['all'])).toThrow('EISDIR');
  files.append(['b']);
  expect(files.read()).toEqual({ snapshot: [], log: ['a', 'b'] });
});

it('rejects writes once another process has opened the state', () => {
  const before = new StateFiles(folder);
  before.append(['a']);
  const after = new StateFiles(folder);
  after.append(['b']);
  expect(() => before.append(['c'])).toThrow('another process is running the cluster');
  expect(() => before.replace(['c'])).toThrow('another process is running the cluster');
  after.append(['d']);
  expect(new StateFiles(folder).read()).toEqual({ snapshot: [], log: ['a', 'b', 'd'] });
});

it('rejects writes after its directory was deleted', () => {
  const files = new StateFiles(folder);
  rmSync(folder, { recursive: true });
  expect(() => files.append(['a'])).toThrow('its directory was deleted');
});
