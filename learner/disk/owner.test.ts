import { chmodSync, chownSync, lstatSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeSystemError } from '../../bin/describe-system-error.ts';
import { resetExercise } from '../backups/backups.ts';
import { createWorkspace } from '../create-workspace.ts';
import { openProgress } from '../progress/progress.ts';
import { revealHint } from '../progress/progress-state.ts';
import { asOrdinaryUser, nobody } from '../testing/ordinary-user.ts';
import { smallCourse, temporaryFolder } from '../testing/temporary-course.ts';
import { learnerFile } from '../workspace.ts';
import { onDisk } from './disk-trouble.ts';
import { commandForRights } from './rights.ts';

const onlyAsRoot = { skip: nobody === undefined };
if (nobody === undefined)
  console.warn('SKIPPED: what root leaves behind can only be tried as root');

it('what root does in the workspace of somebody stays theirs', onlyAsRoot, () => {
  const home = temporaryFolder();
  const contents = smallCourse(temporaryFolder());
  chownSync(home, nobody!, nobody!);
  const { workspace } = createWorkspace(join(home, 'my cluster'), contents);
  const exercise = contents.exercises[0]!;
  writeFileSync(learnerFile(workspace, exercise), 'work');
  resetExercise(workspace, exercise);
  openProgress(workspace).update((progress) => revealHint(progress, 'a/b', 'G', 1));
  const everything = readdirSync(home, { recursive: true, encoding: 'utf8' });
  expect(everything.length).toBeGreaterThan(15);
  expect(everything.filter((path) => lstatSync(join(home, path)).uid !== nobody)).toEqual([]);
});

it('the advice names the owner where a folder belongs to another', onlyAsRoot, () => {
  const dir = temporaryFolder();
  chmodSync(dir, 0o755);
  mkdirSync(join(dir, "root's"));
  const path = join(dir, "root's", 'progress.json');
  const write = () => onDisk(dir, () => writeFileSync(path, ''));
  expect(asOrdinaryUser(() => messageOf(write))).toContain(`(sudo chown -R "$(id -un)" '${dir}')`);
  expect(asOrdinaryUser(() => commandForRights(path))).toContain('sudo chown -R');
  expect(commandForRights(path)).toBe(`chmod -R u+rwX '${path.replace("root's", "root'\\''s")}'`);
});

it(
  'without one folder for all, the command is for the highest that is not ours',
  onlyAsRoot,
  () => {
    const dir = temporaryFolder();
    chmodSync(dir, 0o755);
    chownSync(dir, nobody!, nobody!);
    mkdirSync(join(dir, 'cluster', 'state'), { recursive: true });
    expect(asOrdinaryUser(() => commandForRights(join(dir, 'cluster', 'state', 'db')))).toBe(
      `sudo chown -R "$(id -un)" '${join(dir, 'cluster')}'`,
    );
  },
);

it('nobody is told to take over a folder of the system', onlyAsRoot, () => {
  const error = Object.assign(new Error('denied'), { code: 'EACCES', path: '/usr/results' });
  const told = asOrdinaryUser(() => describeSystemError(error));
  expect(told).toContain('Choose a directory that you own');
  expect(told).not.toContain('chown');
});

function messageOf(act: () => void): string {
  try {
    act();
    return '';
  } catch (error) {
    return (error as { fix: string }).fix;
  }
}
