import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Exercise, readCatalog } from '../../../exercises/catalog.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/index.ts';
import { nightly } from '../../support/nightly.ts';
import { hasTmux, openTerminal, type Terminal } from '../../support/tmux.ts';
import { goHomeAtFirstStart } from './first-start.ts';

const cliPath = process.env.COURSE_PROGRAM ?? builtFile('course.js');
const catalog = readCatalog(courseRoot);
let folder: string;
let terminal: Terminal;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course whole '));
  terminal = openTerminal(80, 24, folder, `'${process.execPath}' '${cliPath}' launch`);
});
afterEach(() => {
  terminal.close();
  spawnSync(process.execPath, [cliPath, 'cluster', 'down', '--delete'], { cwd: folder });
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

/**
 * Opens an exercise from the home screen (through its lesson, if they share an id) and passes it.
 */
async function passExercise({ id, file, answerKey }: Exercise): Promise<void> {
  terminal.send('/', id, 'Enter', 'Enter');
  const screen = await terminal.waitFor(/x exercise|Brief.*Verdict/);
  if (!screen.includes('Verdict')) terminal.send('x');
  await terminal.waitFor(/Brief.*Verdict\]? {1,2}─/);
  copyFileSync(join(answerKey, 'reference.ts'), join(folder, 'my-cluster', ...file.split('/')));
  await terminal.waitFor(/✓ 100 of 100/);
}

/** Passes the exercises in order, opens each summary on the way, and quits on the final screen. */
async function passAll(exercises: readonly Exercise[], ending: string): Promise<void> {
  await goHomeAtFirstStart(terminal);
  for (const [index, exercise] of exercises.entries()) {
    await terminal.waitFor(/my-cluster .* \d+ of \d+ (done|built)/);
    await passExercise(exercise);
    if (index === exercises.length - 1) await terminal.waitFor('Press ] to continue.');
    if (terminal.screen().includes('is complete. Press ]')) {
      const isEnd = /(The core path|Your cluster) is complete/.test(terminal.screen());
      terminal.send(']');
      if (isEnd) {
        await terminal.waitFor('r replay');
        terminal.send('Enter');
      }
      await terminal.waitFor(/is complete\n/);
    }
    if (index === exercises.length - 1) break;
    terminal.send('Escape');
    const after = await terminal.waitFor(/\d+ of \d+ (done|built) {2}|x exercise/);
    if (!after.includes('my-cluster  ')) terminal.send('Escape');
  }
  expect(terminal.screen()).toContain(ending);
  terminal.send('q');
  await terminal.waitFor('ended with 0');
}

describe.runIf(hasTmux())('in one session', { timeout: 600_000 }, () => {
  it('passes the core path, and ends on its final screen', async () => {
    const corePath = catalog.filter(({ heart }) => heart);
    await passAll(corePath, 'The core path is complete');
  });

  it(
    'passes every exercise, shows a summary for each completed section, and ends on the final screen',
    nightly,
    () => passAll(catalog, 'Your cluster is complete'),
  );
});
