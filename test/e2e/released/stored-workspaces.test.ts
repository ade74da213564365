// With each release, a learner opened one hint, solved an exercise, ran `hand-in` if there was one,
// and then reset the file. With ba41c135, they also finished one checkpoint and skipped another.
import { hash } from 'node:crypto';
import { readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { readConsent } from '../../../cluster/daemon/consent/stored-consent.ts';
import { courseRoot, courseVersion } from '../../../grader/index.ts';
import {
  findLastReview,
  findWorkspace,
  getCheckpointStatus,
  openCourseProgress,
  openProgress,
  readCourseOutline,
} from '../../../learner/index.ts';
import { getMirrorDir, readLabel, writeLabel } from '../../../learner/mirror/mirror-store.ts';
import { getCoreFinaleAt } from '../../../learner/progress/decisions.ts';
import { workspaceFiles } from '../../../learner/workspace-files.ts';
import { loadWorkspace } from '../../../web/storage/load/load-workspace.ts';
import { listZip } from '../../../web/storage/load/sources.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { nightly, nightlyUnless } from '../../support/nightly.ts';
import { unpackStoredData } from './stored-data.ts';

const stored = unpackStoredData();
const { outline } = await readCourseOutline(courseRoot);
const id = 'scheduler/taints-tolerations';
const history = { firstPassedAt: expect.any(Number), hints: { 'One toleration, one taint': 1 } };

function restoreWorkspace(release: string) {
  const dir = join(createTempDir('stored workspace '), 'my-cluster');
  stored.copy(`workspaces/${release}/my-cluster`, dir);
  const mirror = getMirrorDir(dir)!;
  if (stored.has(`workspaces/${release}/mirror`))
    stored.copy(`workspaces/${release}/mirror`, mirror);
  // A label has the workspace's path, which is different now.
  for (const folder of [mirror, join(dir, '.course')]) {
    const label = readLabel(folder);
    if (label) writeLabel(folder, { ...label, dir });
  }
  return {
    mirror,
    run: (...args: string[]) => runCourseInProcess(dir, args),
    read: (path: string) => readFileSync(join(dir, path), 'utf8'),
    remove: (path: string) => rmSync(join(dir, path), { recursive: true }),
    open: () => findWorkspace({ from: dir }),
    readExercises: () => openProgress(findWorkspace({ from: dir })).read().exercises,
  };
}

const versions = ['0.9.0', '0.10.0', '0.11.0', '0.12.0', '0.13.0', '0.14.0'];

describe.each(['ee9ba68', 'e1bf4cbc', '0d69a0a9', 'bee4f7cd', 'ba41c135', ...versions])(
  'from %s,',
  (release) => {
    const options = nightlyUnless(release === '0.10.0');

    it('a workspace keeps its progress and the code that was reset', options, async () => {
      const workspace = restoreWorkspace(release);
      const verdict = JSON.parse(workspace.read(`.course/verdicts/${id}.json`));
      const { code, err } = await workspace.run('undo');
      // The archive leaves out the other exercises, so the course adds them.
      expect({ code, err: err.replace(/^New in this version.*\n/gm, '') }).toEqual({
        code: 0,
        err: '',
      });
      expect(workspace.read(`${id}.ts`)).toContain(`// Solved with ${release}.`);
      expect(workspace.readExercises()[id]).toMatchObject(history);
      expect(workspace.open().courseVersion).toBe(courseVersion);

      const { format, results } = JSON.parse(
        (await workspace.run('grade', id, '--reporter', 'json')).out,
      );
      expect(format).toBe('course/results/v1');
      expect(results).toMatchObject([{ status: 'passed', course: { version: courseVersion } }]);
      const { inputHash: _, ...record } = verdict;
      expect(Object.keys(results[0])).toEqual(expect.arrayContaining(Object.keys(record)));
    });
  },
);

describe.each(['bee4f7cd', 'ba41c135', ...versions])('without the .course/ of %s,', (release) => {
  it('the data directory has the progress and the code', nightly, async () => {
    const workspace = restoreWorkspace(release);
    workspace.remove('.course');
    workspace.remove('.course-progress');
    expect(await workspace.run('reset', id, '--to', 'passing', '--yes')).toMatchObject({
      code: 0,
    });
    expect(workspace.read(`${id}.ts`)).toContain(`// Solved with ${release}.`);
    expect(workspace.readExercises()[id]).toMatchObject(history);
  });

  it('a clone has the progress', nightly, async () => {
    const workspace = restoreWorkspace(release);
    workspace.remove('.course');
    rmSync(workspace.mirror, { recursive: true });
    expect(await workspace.run('list')).toMatchObject({ code: 0 });
    expect(workspace.readExercises()[id]).toMatchObject(history);
  });
});

it.each(versions)("replaces the README of %s if the learner hasn't edited it", async (release) => {
  const workspace = restoreWorkspace(release);
  expect(await workspace.run('update')).toMatchObject({ code: 0 });
  expect(workspace.read('README.md')).toBe(workspaceFiles['README.md']);
});

it("updates a workspace of 0.10.0 without touching the learner's settings or instructions", async () => {
  const workspace = restoreWorkspace('0.10.0');
  const own = { 'AGENTS.md': 'Be brief.\n', '.vscode/settings.json': '{ "editor.tabSize": 8 }\n' };
  writeFiles(workspace.open().dir, own);
  expect(await workspace.run('update')).toMatchObject({ code: 0 });
  for (const [file, text] of Object.entries(own)) expect(workspace.read(file)).toBe(text);
  expect(workspace.read('README.md')).toContain('## AI assistants');
  workspace.remove('CLAUDE.md');
  await workspace.run('update');
  expect(() => workspace.read('CLAUDE.md')).toThrow('ENOENT');
});

it('keeps the checkpoints of ba41c135', () => {
  const progress = openCourseProgress(restoreWorkspace('ba41c135').open(), outline).read();
  const statuses = outline.milestones
    .slice(0, 3)
    .map((each) => getCheckpointStatus(each, progress));
  expect(statuses).toEqual(['finished', 'skipped', 'open']);
});

it("remembers a 0.12.0 learner's view of the map, and when they last visited", () => {
  const workspace = restoreWorkspace('0.12.0').open();
  stored.copy('progress/0.12.0.json', join(workspace.dir, '.course/progress.json'));
  expect(openCourseProgress(workspace, outline).read()).toMatchObject({
    showsAll: true,
    visitedAt: 1799137564953,
    lessons: { 'course/typescript': { readAt: 1799137542286 } },
  });
});

it('keeps a learner of 0.12.0 in the milestone for which they left the core path, also in a clone', async () => {
  const workspace = restoreWorkspace('0.12.0');
  const path = join(workspace.open().dir, '.course/progress.json');
  const released = JSON.parse(workspace.read('.course/progress.json'));
  writeFileSync(path, JSON.stringify({ ...released, leftCorePath: true }));
  const list = async () => JSON.parse((await workspace.run('list', '--json')).out);
  const lesson = 'scheduler/pod-affinity-and-spread';
  const next = { next: lesson, nextStep: { kind: 'lesson', id: lesson } };
  expect(await list()).toMatchObject(next);
  await workspace.run('grade', 'start/warm-up');
  workspace.remove('.course');
  rmSync(workspace.mirror, { recursive: true });
  expect(await list()).toMatchObject(next);
  expect(JSON.parse(workspace.read('.course/progress.json'))).toMatchObject({
    format: 'course/progress/v1',
    milestone: 'scheduler/scheduling-cycle',
  });
});

// The learner chose "Write an operator" on the map, and skipped its first lesson.
it("keeps a 0.13.0 learner's milestone and skipped lesson", async () => {
  const workspace = restoreWorkspace('0.13.0');
  stored.copy('progress/0.13.0.json', join(workspace.open().dir, '.course/progress.json'));
  const { nextStep } = JSON.parse((await workspace.run('list', '--json')).out);
  expect(nextStep).toEqual({ kind: 'lesson', id: 'controllers/garbage-collection' });
});

it("remembers when a 0.14.0 learner saw the core path's finale, and a question that they left", () => {
  const workspace = restoreWorkspace('0.14.0').open();
  stored.copy('progress/0.14.0.json', join(workspace.dir, '.course/progress.json'));
  const progress = openCourseProgress(workspace, outline).read();
  expect(getCoreFinaleAt(progress)).toBe(1799585808538);
  expect(findLastReview(progress, Infinity)).toEqual({ shownAt: 1799585868538, isAnswered: false });
});

// The learner ran `cluster up --allow-unisolated`. The answer is named after the workspace's path.
it("remembers a 0.13.0 learner's consent to unisolated Pods", () => {
  const { dir } = restoreWorkspace('0.13.0').open();
  const name = `${hash('sha256', realpathSync(dir))}.json`;
  expect(readConsent(dir)).toBeUndefined();
  stored.copy('consent/0.13.0/consent-id.json', join(dir, '.course/consent-id.json'));
  stored.copy(
    'consent/0.13.0/answer.json',
    join(process.env.XDG_DATA_HOME!, 'course/consent', name),
  );
  expect(readConsent(dir)).toBe(true);
});

it('loads the progress in the browser backup of 0d69a0a9', async () => {
  const backup = readFileSync(stored.locate('browser-backup.json'));
  const zip = zipSync({ 'browser-backup.json': backup, 'start/warm-up.ts': Buffer.from('') });
  const { files } = await loadWorkspace(await listZip(new Blob([Buffer.from(zip)])));
  expect(JSON.parse(files.get('.course/progress.json')!).exercises[id]).toMatchObject(history);
});
