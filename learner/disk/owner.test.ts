import { chmodSync, chownSync, lstatSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeSystemError } from '../../bin/describe-system-error.ts';
import { getPermissionFixCommand } from '../../platform/index.ts';
import { reportSkipped } from '../../test/support/report-skipped.ts';
import { createWorkspace } from '../create-workspace.ts';
import { revealHint } from '../progress/exercise-progress.ts';
import { openProgress } from '../progress/progress.ts';
import { reset } from '../testing/learner-texts.ts';
import { createTempDir, createTestCourse } from '../testing/temporary-course.ts';
import { asUnprivilegedUser, nobodyUid } from '../testing/unprivileged-user.ts';
import { learnerFile } from '../workspace.ts';
import { withDiskErrors } from './disk-errors.ts';

const onlyAsRoot = { skip: nobodyUid === undefined };
if (nobodyUid === undefined) reportSkipped('the file ownership tests must run as root');

it('keeps a workspace owned by its user when root writes to it', onlyAsRoot, () => {
  const home = createTempDir();
  const contents = createTestCourse(createTempDir());
  chownSync(home, nobodyUid!, nobodyUid!);
  const { workspace } = createWorkspace(join(home, 'my cluster'), contents);
  const exercise = contents.exercises[0]!;
  writeFileSync(learnerFile(workspace, exercise), 'work');
  reset(workspace, exercise);
  openProgress(workspace).update((progress) => revealHint(progress, 'a/b', 'G', 1));
  const everything = readdirSync(home, { recursive: true, encoding: 'utf8' });
  expect(everything.length).toBeGreaterThan(15);
  expect(everything.filter((path) => lstatSync(join(home, path)).uid !== nobodyUid)).toEqual([]);
});

it('suggests chown if a directory belongs to another user', onlyAsRoot, () => {
  const dir = createTempDir();
  chmodSync(dir, 0o755);
  mkdirSync(join(dir, "root's"));
  const path = join(dir, "root's", 'progress.json');
  const write = () => withDiskErrors(dir, () => writeFileSync(path, ''));
  expect(asUnprivilegedUser(() => catchFix(write))).toContain(
    `(sudo chown -R "$(id -un)" '${dir}' && chmod -R u+rwX '${dir}')`,
  );
  expect(asUnprivilegedUser(() => getPermissionFixCommand(path))).toContain('sudo chown -R');
  expect(getPermissionFixCommand(path)).toBe(`chmod -R u+rwX '${join(dir, "root'\\''s")}'`);
});

it('suggests chown on the topmost foreign directory if no directory is given', onlyAsRoot, () => {
  const dir = createTempDir();
  chmodSync(dir, 0o755);
  chownSync(dir, nobodyUid!, nobodyUid!);
  mkdirSync(join(dir, 'cluster', 'state'), { recursive: true });
  expect(
    asUnprivilegedUser(() => getPermissionFixCommand(join(dir, 'cluster', 'state', 'db'))),
  ).toContain(`sudo chown -R "$(id -un)" '${join(dir, 'cluster')}' &&`);
});

it('never suggests taking ownership of a system directory', onlyAsRoot, () => {
  const error = Object.assign(new Error('denied'), { code: 'EACCES', path: '/usr/results' });
  const description = asUnprivilegedUser(() => describeSystemError(error));
  expect(description).toContain('choose a directory that you own');
  expect(description).not.toContain('chown');
});

function catchFix(action: () => void): string {
  try {
    action();
    return '';
  } catch (error) {
    return (error as { fix: string }).fix;
  }
}
