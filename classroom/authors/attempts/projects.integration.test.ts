// How a class finds and dates final projects. Nothing is graded here.
import { readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { CourseClass } from '../../commands/class.ts';
import { getWorkView } from '../../commands/marking/marking-view.ts';
import { projectExercise } from '../../inputs/assignment/project.ts';
import {
  clone,
  commit,
  committedOn,
  dir,
  enroll,
  gitOnDay,
  root,
  setUpRepository,
} from '../../testing/student-repository.ts';
import { type Files, writeFiles, writeTarGz, writeZip } from '../../testing/write-archives.ts';
import { getStub } from '../../uploads/unpacking/exercise-files/stubs.ts';
import { packTree, unpackTree } from '../../uploads/unpacking/pack-tree.ts';

setUpRepository();

const rules = { exercises: { concierge: 40 } };
const script = '#!/bin/sh\nexec python3 main.py\n';
const work = { run: script, 'main.py': 'import v1\n', 'v1/__init__.py': '' };
const untouched = { run: getStub(projectExercise).text, 'crd.yaml': 'kind: x', 'README.md': '#' };
const generated = {
  'README.md': '# concierge',
  'REPORT.md': 'On 1 November',
  'node_modules/a/index.ts': 'export const a = 1;',
  '.venv/lib/a.py': 'a',
  'v1/__pycache__/a.pyc': '\0',
};

function inFolder(folder: string, files: Files): Files {
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [folder + path, text]));
}

async function readProject(otherRules: object = {}) {
  let found!: Awaited<ReturnType<typeof describeProject>>;
  const cell = await enroll({ ...rules, ...otherRules }, async (course) => {
    found = await describeProject(course);
  });
  return { ...cell, ...found };
}

async function describeProject(course: CourseClass) {
  const [row] = (await course.gradebook()).rows;
  const { job, isStub = false } = row!.cells[0]!;
  const files = job ? await course.readSolution(job) : [];
  return {
    files: files.map(({ path }) => path.replace(/^.*?concierge\/(concierge\/)?/, '')),
    remarks: row!.learner.remarks,
    isStub,
    job,
  };
}

const whole = { status: 'waiting', files: ['run', 'main.py', 'v1/__init__.py'], remarks: [] };

describe('a project', () => {
  it.each([
    'ada/concierge/',
    'ada/my-cluster/concierge/',
    'ada/concierge/concierge/',
    'ada/',
    'ada/my-controller/',
  ])('is collected from %s without packages or the files of the course', async (folder) => {
    writeFiles(dir, inFolder(folder, { ...work, ...generated }));
    expect(await readProject()).toMatchObject({ ...whole, questions: [], attempts: 1 });
  });

  it('is collected from an archive, and reaches another computer whole', async () => {
    await writeZip(join(dir, 'ada.zip'), inFolder('concierge/', { ...work, ...generated }));
    expect(await readProject()).toMatchObject(whole);
    const [tree] = readdirSync(join(root, 'out/submissions'));
    unpackTree(packTree(join(root, 'out/submissions', tree!)), dir, tree!);
    expect(readdirSync(join(dir, tree!, 'concierge')).sort()).toEqual(['main.py', 'run', 'v1']);
  });

  it("isn't collected unless it's assigned", async () => {
    const files = { 'start/warm-up.ts': 'export const a = 1;', ...inFolder('concierge/', work) };
    writeFiles(join(dir, 'ada'), files);
    await enroll();
    const [tree] = readdirSync(join(root, 'out/submissions'));
    expect(readdirSync(join(root, 'out/submissions', tree!))).toEqual(['start']);
  });

  it("doesn't lend its files to an exercise with the same name", async () => {
    writeFiles(dir, inFolder('ada/concierge/', { ...work, 'lease.ts': 'export const a = 1;' }));
    const exercises = { 'etcd/lease': 10, concierge: 40 };
    expect(await enroll({ exercises })).toMatchObject({ status: 'not-submitted' });
  });

  it('names each file that is left out', async () => {
    const large = 'a'.repeat(300_000);
    writeFiles(dir, inFolder('ada/concierge/', { ...work, main: '\x7fELF\0', 'data.py': large }));
    symlinkSync('main.py', join(dir, 'ada/concierge/link.py'));
    const { files, remarks } = await readProject();
    expect(files).toEqual(whole.files);
    expect(remarks.toSorted()).toEqual([
      `"concierge/data.py" was left out: it's 300000 bytes, over the limit of 262144`,
      expect.stringMatching(/^"concierge\/link.py" was left out: it's a .*link/),
      `"concierge/main" was left out: it's a binary file, or text that isn't saved as UTF-8`,
    ]);
  });

  it('rejects a path that leads out of it, or that is both a file and a folder', async () => {
    const files = { ...work, '../../evil.py': 'a', 'main.py/a.py': 'a' };
    await writeTarGz(join(dir, 'ada.tar.gz'), inFolder('concierge/', files));
    expect(await readProject()).toMatchObject({
      files: whole.files,
      remarks: [expect.stringContaining('points outside'), expect.stringContaining('same name')],
    });
  });

  it.each([
    [true, { 'package.json': '{}', '.gitignore': 'node_modules' }],
    [false, { 'controller.ts': 'console.log(1);' }],
    [false, { run: script }],
  ])('is untouched (%s) with %j', async (isStub, files) => {
    writeFiles(dir, inFolder('ada/concierge/', { ...untouched, ...files }));
    expect(await readProject()).toMatchObject({ isStub, held: false });
  });

  it("is on hold, and no zero, if its only code can't be read", async () => {
    writeFiles(dir, inFolder('ada/concierge/', untouched));
    writeFileSync(join(dir, 'ada/concierge/controller.ts'), Buffer.from('let a;', 'utf16le'));
    expect(await readProject()).toMatchObject({ held: true });
  });

  it.each(['main.py', 'controller.ts'])('has no grade with %s but no script', async (name) => {
    writeFiles(dir, { [`ada/concierge/${name}`]: 'a = 1' });
    expect(await readProject()).toMatchObject({
      status: 'not-gradable',
      remarks: [expect.stringContaining('script concierge/run')],
    });
  });

  it('has an attempt for each uploaded version', async () => {
    writeFiles(dir, inFolder('ada/Version 1/concierge/', { run: script }));
    writeFiles(dir, inFolder('ada/Version 2/concierge/', work));
    expect(await readProject()).toMatchObject({ ...whole, attempts: 2 });
  });

  it('has no grade if two different ones were handed in side by side', async () => {
    writeFiles(dir, inFolder('ada/a/concierge/', { run: script }));
    writeFiles(dir, inFolder('ada/b/concierge/', work));
    expect(await readProject()).toMatchObject({ status: 'not-gradable' });
  });

  it('is another job once a file has another name', async () => {
    writeFiles(dir, inFolder('ada/concierge/', { run: script, 'main.py': 'a' }));
    writeFiles(dir, inFolder('ben/concierge/', { run: script, 'mine.py': 'a' }));
    writeFiles(dir, inFolder('cy/x/concierge/', { run: script, 'main.py': 'a', ...generated }));
    await enroll(rules, async (course) => {
      const [ada, ben, cy] = (await course.gradebook()).rows.map(({ cells }) => cells[0]!.job);
      expect([ada === ben, ada === cy]).toEqual([false, true]);
    });
  });

  it('shows each file on the marking page, where any line takes a comment', async () => {
    writeFiles(dir, inFolder('ada/concierge/', { run: script, 'lib/main.py': 'a = 1\n' }));
    await enroll(rules, async (course) => {
      await course.comment({ learner: 'ada', exercise: 'concierge', line: 6, text: 'Why?' });
      const { code, comments } = await getWorkView(course, 'ada', 'concierge');
      expect(code.join('\n').trimEnd()).toBe(`==> run <==\n${script}\n==> lib/main.py <==\na = 1`);
      expect(comments).toEqual({ 6: 'Why?' });
    });
  });
});

describe.each([
  ['in a repository', 'concierge/'],
  ['that is a whole repository', ''],
])('a project %s', (_, folder) => {
  it.each([[[]], [['--bare']]])(
    'dates from its last change, when cloned with %j',
    async (flags) => {
      commit(8, inFolder(folder, work));
      commit(13, inFolder(folder, generated));
      clone('ada', ...flags);
      expect(await enroll(rules)).toMatchObject({ ...committedOn(8), attempts: 1 });
    },
  );

  it('keeps the version from before the deadline as an attempt', async () => {
    commit(8, inFolder(folder, work));
    commit(12, inFolder(folder, { 'main.py': 'import v1 # fixed\n' }));
    clone();
    expect(await enroll(rules)).toMatchObject({ ...committedOn(12), attempts: 2 });
    const first = await enroll(rules, (course) =>
      course.chooseAttempt({ learner: 'ada', attempt: 1, reason: '' }),
    );
    expect(first).toMatchObject(committedOn(8));
  });

  it('is no zero if the work is on another branch', async () => {
    commit(2, inFolder(folder, untouched));
    gitOnDay(3, 'checkout', '-b', 'mine');
    commit(3, inFolder(folder, { 'main.py': 'a = 1' }));
    gitOnDay(3, 'checkout', 'main');
    clone();
    expect(await readProject()).toMatchObject({
      status: 'not-gradable',
      remarks: [expect.stringContaining('only on the branch "origin/mine"')],
    });
  });
});
