import {
  appendFileSync,
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { StateFiles } from './state-files.ts';

let root: string;
let folder: string;
beforeEach(() => {
  root = createTempDir('course-mend-');
  folder = join(root, 'state');
});

const write = (index: number, term = 1, by = '') => JSON.stringify({ index, term, by });

/** Builds a snapshot at this Raft index. */
function snapshotAt(index: number, key = 'a'): string[] {
  const head = { term: 1, index, revision: index, leases: 0, kvs: 1 };
  return [head, { key, value: String(index) }].map((line) => JSON.stringify(line));
}

/** Writes two snapshots, each followed by one write. */
function fill(into = folder, key = 'a'): void {
  const files = new StateFiles(into);
  files.append([write(2), write(3)]);
  files.replace(snapshotAt(3, key));
  files.append([write(4)]);
  files.replace(snapshotAt(4, key));
  files.append([write(5)]);
  files.close();
}

const path = (name: string) => join(folder, name);

it('recovers everything if the newest snapshot is missing, corrupt or from another cluster', () => {
  const other = join(root, 'other');
  fill(other, 'foreign');
  const corruptions = {
    missing: () => rmSync(path('snapshot.2')),
    damaged: () => writeFileSync(path('snapshot.2'), readFileSync(path('snapshot.2')).fill(0, 9)),
    foreign: () => cpSync(join(other, 'snapshot.2'), path('snapshot.2')),
  };
  for (const [label, corrupt] of Object.entries(corruptions)) {
    rmSync(folder, { recursive: true, force: true });
    fill();
    corrupt();
    const files = new StateFiles(folder);
    expect(files.read(), label).toEqual({ snapshot: snapshotAt(3), log: [write(4), write(5)] });
    expect(files.remarks, label).toEqual([
      expect.stringMatching(/corrupted: snapshot\.2 is(n't)? /),
    ]);
    files.append([write(6)]);
    expect(new StateFiles(folder).read().log, label).toHaveLength(3);
    expect(new StateFiles(folder).remarks, label).toEqual([]);
  }
  expect(readdirSync(join(root, 'damaged-2'))).toContain('log.2');
});

it('recovers just the snapshot if its log is missing', () => {
  fill();
  for (const name of ['log.2', 'log.1', 'snapshot.1']) rmSync(path(name));
  const files = new StateFiles(folder);
  expect(files.read()).toEqual({ snapshot: snapshotAt(4), log: [] });
  expect(files.remarks[0]).toContain('log.2 is missing');
});

it('ignores a foreign snapshot next to the log of a cluster that has none', () => {
  new StateFiles(folder).append([write(2)]);
  writeFileSync(path('snapshot.7'), `${snapshotAt(9, 'foreign').join('\n')}\n`);
  expect(new StateFiles(folder).read()).toEqual({ snapshot: [], log: [write(2)] });
});

it('throws and leaves the files alone if no complete state exists', () => {
  mkdirSync(folder);
  writeFileSync(path('log.3'), `${write(400)}\n`);
  expect(() => new StateFiles(folder)).toThrow('snapshot.3 is missing');
  expect(readdirSync(folder)).toEqual(['log.3']);
});

it('prefers the later process when two wrote the same log', () => {
  const files = new StateFiles(folder);
  const earlier = (index: number) => write(index, 1);
  const later = (index: number) => write(index, 2);
  files.append([
    earlier(2),
    earlier(3),
    earlier(4),
    later(5),
    earlier(5),
    later(6),
    earlier(6),
    earlier(7),
    later(7),
  ]);
  files.repair("line 5 of etcd's log is damaged");
  expect(files.read().log).toEqual([
    earlier(2),
    earlier(3),
    earlier(4),
    later(5),
    later(6),
    later(7),
  ]);
  expect(files.remarks[0]).toContain('3 changes');
});

it("keeps only writes that didn't build on an unreadable line", () => {
  const files = new StateFiles(folder);
  files.append([write(2), '{"index":3,"te', write(4)]);
  files.repair('a flaw');
  expect(files.read().log).toEqual([write(2)]);
  appendFileSync(path(`log.${1}`), `\0\0\0\n`);
  files.append([write(4, 2), write(5, 2)]);
  files.repair('a flaw');
  expect(files.read().log).toEqual([write(2), write(4, 2), write(5, 2)]);
});
