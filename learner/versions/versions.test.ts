import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { readSources } from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';
import { getMirrorDir } from '../mirror/mirror-store.ts';
import { readAllVersions, redo, reset, undo } from '../testing/learner-texts.ts';
import { MirroredWorkspace, proxy, store } from '../testing/mirrored-workspace.ts';
import { stub } from '../testing/temporary-course.ts';
import { formatVersions } from './format-version.ts';
import { appendVersion, openVersionLog } from './log.ts';
import { saveVersion } from './versions.ts';

const importer = "import '../help.ts';";
let workspace: MirroredWorkspace;

beforeEach(() => {
  workspace = new MirroredWorkspace();
  workspace.grade('good', 100);
});

describe('pruning', () => {
  it('keeps twenty drafts, the best one, and everything that passed or was replaced', () => {
    workspace.grade('good', 0);
    workspace.grade('also good', 100);
    workspace.grade('nearly', 90);
    workspace.write(store.file, 'never graded');
    reset(workspace);
    for (let index = 1; index <= 25; index++) workspace.grade(`draft ${index}`);
    const drafts = Array.from({ length: 20 }, (_, index) => `draft ${25 - index}`);
    const kept = [...drafts, 'never graded', 'nearly', 'also good', 'good'];
    expect(readAllVersions(workspace).slice(1)).toEqual(kept);
    for (const root of [join(workspace.dir, '.course'), getMirrorDir(workspace.dir)!])
      expect(readdirSync(join(root, 'versions/etcd.mvcc-store'))).toHaveLength(2 * kept.length + 1);
  });

  it('keeps one draft for a run of autosaves, and those from before a pause or a loss', () => {
    const long = 'x'.repeat(200);
    const saves = [
      ['a', 0, 0],
      ['a;', 1, 30],
      ['a; b(', 2, 0],
      ['a; b()', 3, 30],
      ['a; b(); c', 100, 30],
      [long, 101, 30],
      ['oops', 102, 30],
    ] as const;
    for (const [text, second, points] of saves) {
      const at = Date.now() + 60_000 + second * 1000;
      const score = { passed: false, points, maxPoints: 100 };
      const sources = new Map([[store.file, Buffer.from(text)]]);
      saveVersion(workspace, store, sources, { event: 'graded', score, at, onSave: true });
    }
    expect(readAllVersions(workspace).slice(1)).toEqual([
      'oops',
      long,
      'a; b(); c',
      'a; b()',
      'good',
    ]);
  });

  it('keeps the autosave that first earned its points', () => {
    const watch = { ...store, id: 'etcd/watch', file: 'etcd/watch.ts' };
    for (const [index, points] of [0, 30, 30, 30].entries()) {
      const score = { passed: false, points, maxPoints: 100 };
      const sources = new Map([[watch.file, Buffer.from(`draft ${index}`)]]);
      saveVersion(workspace, watch, sources, { event: 'graded', score, onSave: true });
    }
    const entries = openVersionLog(workspace.dir, watch.id).read();
    expect(entries.map(({ score }) => score?.points)).toEqual([30, 30]);
  });

  it("doesn't let the log grow when the learner switches between two versions", () => {
    for (let index = 0; index < 20; index++) workspace.grade(`draft ${index % 2}`);
    expect(openVersionLog(workspace.dir, store.id).read()).toHaveLength(5);
  });

  it('keeps the drafts from before a huge accident', () => {
    workspace.grade('mine');
    for (let index = 0; index < 22; index++) workspace.grade(String(index).repeat(1_100_000));
    workspace.resetTo('graded');
    expect(workspace.read()).toBe('mine');
  });
});

it('lists versions with ids that stay the same, and restores by id', () => {
  workspace.grade('draft', 30);
  const before = formatVersions(workspace, store);
  expect(before).toMatchObject([
    { score: '30 of 100', passed: false, isCurrent: true },
    { score: '100 of 100', passed: true, isCurrent: false },
  ]);
  workspace.write(store.file, 'ungraded');
  workspace.resetTo(before[1]!.id);
  workspace.grade('good', 100);
  expect(formatVersions(workspace, store)).toEqual([
    expect.objectContaining({ score: 'not graded' }),
    { ...before[0], isCurrent: false },
    { ...before[1], isCurrent: true },
  ]);
});

it('keeps the order of versions when the clock is set back', () => {
  const now = vi.spyOn(Date, 'now').mockReturnValue(1000);
  workspace.grade('later', 100);
  now.mockRestore();
  expect(workspace.peek('passing')).toBe('later');
});

it('restores, undoes and redoes a file together with its imports', () => {
  const read = () => [workspace.read(), workspace.read('help.ts')];
  workspace.write('help.ts', 'old');
  workspace.grade(importer, 100);
  workspace.write('help.ts', 'new');
  workspace.write(store.file, 'ungraded');
  workspace.resetTo('passing');
  expect(read()).toEqual([importer, 'old']);
  undo(workspace);
  expect(read()).toEqual(['ungraded', 'new']);
  redo(workspace);
  expect(read()).toEqual([importer, 'old']);
});

it("doesn't recreate a workspace that was deleted during a grading", () => {
  const sources = readSources(workspace.dir, store.file);
  workspace.remove();
  expect(() => saveVersion(workspace, store, sources, { event: 'graded' })).toThrow(UsageError);
  expect(existsSync(workspace.dir)).toBe(false);
});

it.each(['../outside.ts', '.git/hooks/x.ts', 'package.json'])(
  'ignores a version that would write %s',
  (file) => {
    const sources = new Map([store.file, file].map((name) => [name, Buffer.from('theirs')]));
    const entry = { at: 9e12, event: 'graded', score: { passed: true } } as const;
    appendVersion(openVersionLog(workspace.dir, store.id), sources, entry);
    expect(workspace.peek('passing')).toBe('good');
  },
);

describe('restoring lost files', () => {
  it('fills in stubs and imports, but leaves code that was edited since', () => {
    workspace.write('help.ts', 'help');
    workspace.grade(importer);
    workspace.grade('graded', 0, proxy);
    workspace.write(store.file, stub);
    workspace.write(proxy.file, 'ungraded');
    workspace.remove('help.ts');
    expect(workspace.restoreFiles()).toEqual([store.file, 'help.ts']);
    expect([store.file, 'help.ts', proxy.file].map((file) => workspace.read(file))).toEqual([
      importer,
      'help',
      'ungraded',
    ]);
  });

  it('brings back an import even after the file was graded without it', () => {
    workspace.write('help.ts', 'help');
    workspace.grade(importer, 100);
    workspace.remove('help.ts');
    workspace.grade(importer, 0);
    expect(workspace.restoreFiles()).toEqual(['help.ts']);
  });

  it("doesn't bring back an import that the file no longer has", () => {
    workspace.write('help.ts', 'help');
    workspace.grade(importer, 100);
    workspace.remove('help.ts');
    workspace.write(store.file, 'inlined');
    expect(workspace.restoreFiles()).toEqual([]);
  });

  it('keeps an import that was edited since', () => {
    workspace.write('help.ts', 'old');
    workspace.grade(importer, 100);
    workspace.write('help.ts', 'new');
    workspace.remove(store.file);
    expect(workspace.restoreFiles()).toEqual([store.file]);
  });

  it('replaces an early draft with the latest version that is no worse, even after a regrade', () => {
    workspace.grade('draft', 30, proxy);
    workspace.grade('finished', 100, proxy);
    workspace.grade('broken', 0, proxy);
    workspace.grade('draft', 30, proxy);
    workspace.restoreFiles();
    expect(workspace.read(proxy.file)).toBe('finished');
  });

  it('leaves a version that the learner went back to', () => {
    workspace.grade('another way', 100);
    workspace.resetTo('graded');
    expect([workspace.restoreFiles(), workspace.read()]).toEqual([[], 'good']);
  });
});
