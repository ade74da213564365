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

/** Passes the exercises in order, opens each summary on the way, and stays on the last verdict. */
async function passAll(exercises: readonly Exercise[]): Promise<void> {
  await goHomeAtFirstStart(terminal);
  for (const exercise of exercises) {
    await terminal.waitFor(/my-cluster .* \d+ of \d+ (done|built)/);
    await passExercise(exercise);
    if (exercise === exercises.at(-1)) return;
    if (terminal.screen().includes('is complete. Press ]')) {
      const isEnd = /(The core path|Your cluster) is complete/.test(terminal.screen());
      terminal.send(']');
      if (isEnd) await skipFinale();
      await terminal.waitFor(/is complete\n/);
    }
    terminal.send('Escape');
    const after = await terminal.waitFor(/\d+ of \d+ (done|built) {2}|x exercise/);
    if (!after.includes('my-cluster  ')) terminal.send('Escape');
  }
}

async function skipFinale(): Promise<void> {
  await terminal.waitFor('r replay');
  terminal.send('Enter');
}

/** Skips what's left before the finale, continues to the final screen, checks its title, and quits. */
async function expectEnding(title: string): Promise<void> {
  for (
    let screen = terminal.screen();
    !screen.includes("A Pod's journey");
    screen = terminal.screen()
  ) {
    terminal.send(screen.includes('Press y to skip') ? 'y' : ']');
    // A goal's screen changes by itself while it connects, which doesn't mean that the key arrived.
    if (screen.includes('Final project ›')) await terminal.waitFor('Press y to skip');
    await expect.poll(() => terminal.screen(), { timeout: 60_000 }).not.toBe(screen);
  }
  await skipFinale();
  expect(await terminal.waitFor(/is complete\n/)).toContain(title);
  terminal.send('q');
  await terminal.waitFor('ended with 0');
}

describe.runIf(hasTmux())('in one session', { timeout: 600_000 }, () => {
  it('passes the core path, skips the last checkpoint, and ends on the final screen', async () => {
    await passAll(catalog.filter(({ heart }) => heart));
    await terminal.waitFor('Next: Checkpoint 8');
    terminal.send(']');
    await terminal.waitFor('] skip checkpoint');
    terminal.send(']');
    await terminal.waitFor('Skip “Checkpoint 8”?');
    terminal.send('y');
    await terminal.waitFor('Takeaways');
    await expectEnding('The core path is complete');
  });

  it(
    'passes every exercise, shows a summary for each completed section, and ends on the final screen',
    nightly,
    async () => {
      await passAll(catalog);
      await expectEnding('Your cluster is complete');
    },
  );
});
