import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { splitCases } from '../test/support/nightly.ts';
import { type CourseContents, createWorkspace, refreshWorkspace } from './create-workspace.ts';
import { exerciseProgress, recordGrading, revealHint } from './progress/exercise-progress.ts';
import { openProgress } from './progress/progress.ts';
import {
  edit,
  readAllVersions,
  readExerciseFile,
  redo,
  reset,
  undo,
} from './testing/learner-texts.ts';
import { prepareWorker, runWorker } from './testing/run-worker.ts';
import { crashAtWrites } from './testing/simulate-crash.ts';
import {
  createTempDir,
  createTestCourse,
  createTestWorkspace,
  stub,
} from './testing/temporary-course.ts';
import { planUndo } from './versions/undo.ts';
import { findWorkspace, type Workspace } from './workspace.ts';

prepareWorker();

const exercise = 'etcd/mvcc-store';
const read = (dir: string, file: string) => readFileSync(join(dir, file), 'utf8');
const stateFiles = (dir: string) => readdirSync(join(dir, '.course')).sort();
const grade = (workspace: Workspace) =>
  openProgress(workspace).update((progress) =>
    recordGrading(progress, { exercise, status: 'failed', points: 0, maxPoints: 1 }, 0),
  );
const viewHint = (workspace: Workspace) =>
  openProgress(workspace).update((progress) => revealHint(progress, exercise, 'Ranges', 1));

function workspaceAfter(...steps: ((workspace: Workspace) => unknown)[]): () => Workspace {
  return () => {
    const { workspace } = createTestWorkspace();
    for (const step of steps) step(workspace);
    return workspace;
  };
}

/** Returns a path for a new workspace, and the course contents to install there. */
function prepareEmptyDir(): { dir: string; contents: CourseContents } {
  const dir = createTempDir();
  return { dir: join(dir, 'my cluster'), contents: createTestCourse(dir, '1.0.0', [exercise]) };
}

function expectRepairable({ dir, contents }: ReturnType<typeof prepareEmptyDir>): void {
  const { created, unchanged, workspace } = createWorkspace(dir, contents);
  expect([...created, ...unchanged]).toHaveLength(20);
  expect(read(dir, `${exercise}.ts`)).toBe(stub);
  expect(JSON.parse(read(dir, 'package.json')).type).toBe('module');
  expect(read(dir, '.course/types/index.d.ts')).toContain('1.0.0');
  expect(findWorkspace({ from: dir })).toEqual(workspace);
  expect(stateFiles(dir)).toEqual(['mirror.json', 'run.mjs', 'stubs', 'types', 'workspace.json']);
}

for (const [step, tier] of splitCases([5, 1]))
  describe(`a crash before one in ${step} disk writes`, tier, () => {
    it('during workspace creation is repaired by a second run', () => {
      const make = ({ dir, contents }: ReturnType<typeof prepareEmptyDir>) =>
        createWorkspace(dir, contents);
      expect(crashAtWrites(step, prepareEmptyDir, make, expectRepairable)).toBeGreaterThan(30);
    });

    it.each([
      ['new exercises', [exercise, 'etcd/watch']],
      ['new types only', [exercise]],
    ])('during a refresh with %s is repaired by the next command', (_, ids) => {
      const prepareOldWorkspace = () => {
        const { workspace } = createTestWorkspace();
        return { workspace, newer: createTestCourse(join(workspace.dir, '..'), '1.1.0', ids) };
      };
      crashAtWrites(
        step,
        prepareOldWorkspace,
        ({ workspace, newer }) => refreshWorkspace(workspace, newer),
        ({ workspace: { dir }, newer }) => {
          refreshWorkspace(findWorkspace({ from: dir }), newer);
          for (const id of ids) expect(read(dir, `${id}.ts`)).toBe(stub);
          expect(read(dir, '.course/types/index.d.ts')).toContain('1.1.0');
          expect(findWorkspace({ from: dir }).courseVersion).toBe('1.1.0');
        },
      );
    });

    it('leaves either the old or the new progress', () => {
      crashAtWrites(step, workspaceAfter(viewHint, viewHint), grade, (workspace) => {
        const file = openProgress(workspace);
        expect([0, 1]).toContain(exerciseProgress(file.read(), exercise).attempts);
        const after = file.update((progress) => ({ ...progress, current: null }));
        expect(exerciseProgress(after, exercise).hints).toEqual({ Ranges: 1 });
        expect(file.takeNotice()).toBeNull();
        const progressFiles = stateFiles(workspace.dir).filter((name) =>
          name.startsWith('progress'),
        );
        expect(progressFiles).toEqual(['progress.json', 'progress.json.bak']);
      });
    });

    it("during a reset leaves the learner's text recoverable by undo", () => {
      crashAtWrites(step, workspaceAfter(edit('one'), reset, edit('two')), reset, (workspace) => {
        expect(readAllVersions(workspace)).toEqual(expect.arrayContaining(['one', 'two']));
        if (readExerciseFile(workspace) === stub) undo(workspace);
        expect(readExerciseFile(workspace)).toBe('two');
        undo(workspace);
        expect(readExerciseFile(workspace)).toBe('one');
      });
    });

    it('during an undo leaves every version reachable by undo and redo', () => {
      const start = workspaceAfter(edit('one'), reset, edit('two'), reset, edit('three'));
      crashAtWrites(step, start, undo, (workspace) => {
        expect(readAllVersions(workspace)).toEqual(expect.arrayContaining(['one', 'two', 'three']));
        if (readExerciseFile(workspace) === 'three') undo(workspace);
        expect(readExerciseFile(workspace)).toBe('two');
        undo(workspace);
        expect(readExerciseFile(workspace)).toBe('one');
        redo(workspace);
        expect(readExerciseFile(workspace)).toBe('two');
      });
    });

    it("during a redo leaves the learner's text recoverable by undo", () => {
      const start = workspaceAfter(edit('one'), reset, edit('two'), undo, edit('three'));
      crashAtWrites(step, start, redo, (workspace) => {
        expect(readAllVersions(workspace)).toEqual(expect.arrayContaining(['one', 'two', 'three']));
        if (readExerciseFile(workspace) === 'two') undo(workspace);
        expect(readExerciseFile(workspace)).toBe('three');
        expect(planUndo(workspace)).toBeNull();
      });
    });
  });

describe('kill -9', () => {
  it('during grading loses no attempt that was already reported', async () => {
    const { workspace, contents } = createTestWorkspace();
    let reported = 0;
    for (const killAfterIteration of [1, 4, 9, 13]) {
      const task = {
        action: 'grade',
        dir: workspace.dir,
        contents,
        iterations: 1e6,
        killAfterIteration,
      } as const;
      reported += (await runWorker(task)).trim().split('\n').length;
      const file = openProgress(workspace);
      const { attempts } = exerciseProgress(file.read(), exercise);
      expect(attempts).toBeGreaterThanOrEqual(reported);
      expect(file.takeNotice()).toBeNull();
      reported = attempts;
    }
  });

  it('during edits, resets and undos loses no text', async () => {
    const { workspace, contents } = createTestWorkspace();
    for (const killAfterIteration of [2, 5, 8]) {
      const task = {
        action: 'edit, reset, undo',
        dir: workspace.dir,
        contents,
        iterations: 1e6,
        killAfterIteration,
      } as const;
      const iterations = (await runWorker(task)).trim().split('\n');
      const texts = readAllVersions(workspace);
      expect(texts).toEqual(
        expect.arrayContaining(iterations.map((iteration) => `work ${iteration}`)),
      );
      while (undo(workspace)) expect(texts).toContain(readExerciseFile(workspace));
    }
  });

  it('during workspace creation is repaired by a second run', async () => {
    const { dir, contents } = prepareEmptyDir();
    const task = {
      action: 'create',
      dir,
      contents,
      iterations: 1e6,
      killAfterIteration: 3,
    } as const;
    const iterations = (await runWorker(task)).trim().split('\n');
    expectRepairable({ dir: `${dir} ${iterations.length + 1}`, contents });
  });
});

describe('two concurrent processes', () => {
  it('lose no progress updates', async () => {
    const { workspace, contents } = createTestWorkspace();
    const task = { action: 'grade', dir: workspace.dir, contents, iterations: 60 } as const;
    await Promise.all([runWorker(task), runWorker(task)]);
    const progress = openProgress(workspace).read();
    expect(exerciseProgress(progress, exercise).attempts).toBe(120);
  });

  it('can create the same workspace', async () => {
    const { dir, contents } = prepareEmptyDir();
    const task = { action: 'create', dir, contents } as const;
    await Promise.all([runWorker(task), runWorker(task)]);
    expect(createWorkspace(`${dir} 1`, contents).created).toEqual([]);
  });
});
