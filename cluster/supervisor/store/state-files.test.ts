import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { StateFiles } from './state-files.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-state-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

it('what was appended is there when the files are opened again, even if nobody closed them', () => {
  new StateFiles(folder).append(['a', 'b']);
  new StateFiles(folder).append(['c']);
  expect(new StateFiles(folder).read()).toEqual({ snapshot: [], log: ['a', 'b', 'c'] });
});

it('a snapshot takes the place of the log before it', () => {
  const files = new StateFiles(folder);
  files.append(['a']);
  files.replace(['all']);
  files.append(['b']);
  files.close();
  expect(new StateFiles(folder).read()).toEqual({ snapshot: ['all'], log: ['b'] });
});

it('a snapshot that was not finished does not count', () => {
  const files = new StateFiles(folder);
  files.append(['a']);
  writeFileSync(join(folder, 'snapshot.1.part'), 'al');
  expect(new StateFiles(folder).read()).toEqual({ snapshot: [], log: ['a'] });
});

it('a line that was not written to its end is gone, and those after it are whole', () => {
  new StateFiles(folder).append(['a']);
  appendFileSync(join(folder, 'log.0'), '{"b');
  new StateFiles(folder).append(['c']);
  expect(new StateFiles(folder).read().log).toEqual(['a', 'c']);
});

it('only the files of the snapshot before this one stay, and nothing that a crash has left', () => {
  const files = new StateFiles(folder);
  for (const all of ['1', '2', '3']) files.replace([all]);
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

it('a snapshot that cannot be written changes nothing', () => {
  const files = new StateFiles(folder);
  files.append(['a']);
  mkdirSync(join(folder, 'snapshot.1.part'));
  expect(() => files.replace(['all'])).toThrow('EISDIR');
  files.append(['b']);
  expect(files.read()).toEqual({ snapshot: [], log: ['a', 'b'] });
});

it('a program whose state another one has opened writes nothing into it, and does not say that it has', () => {
  const before = new StateFiles(folder);
  before.append(['a']);
  const after = new StateFiles(folder);
  after.append(['b']);
  expect(() => before.append(['c'])).toThrow('another process is running the cluster');
  expect(() => before.replace(['c'])).toThrow('another process is running the cluster');
  after.append(['d']);
  expect(new StateFiles(folder).read()).toEqual({ snapshot: [], log: ['a', 'b', 'd'] });
});

it('nothing is written into a folder that was deleted', () => {
  const files = new StateFiles(folder);
  rmSync(folder, { recursive: true });
  expect(() => files.append(['a'])).toThrow('its directory was deleted');
});
