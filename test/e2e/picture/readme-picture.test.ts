import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { hasTmux, openTerminal } from '../../support/tmux.ts';
import { drawSvg } from './draw-svg.ts';

const root = join(import.meta.dirname, '../../..');
const cliPath = builtFile('course.js');
const folder = mkdtempSync(join(tmpdir(), 'course-picture-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/**
 * Writes a half-finished solution: two steps pass, the third has a bug, and two aren't implemented.
 */
function writePartialSolution(file: string): void {
  const referencePath = join(root, 'grader', 'answer-keys', 'etcd', 'mvcc-store', 'reference.ts');
  const reference = readFileSync(referencePath, 'utf8');
  const partial = reference
    .replace('if (kvs.length > 0) {', '{')
    .replace(
      /(compact\(revision: number\): CompactionResponse \{\n).*?\n {2}\}\n/s,
      "$1    throw new NotImplemented('step 4: compact');\n  }\n",
    )
    .replace(
      /(changes\(fromRevision: number\): KeyValueEvent\[\] \{\n).*?\n {2}\}\n/s,
      "$1    throw new NotImplemented('step 5: changes');\n  }\n",
    )
    .replace('  type PutOptions,', '  NotImplemented,\n  type PutOptions,');
  // Write atomically, because an empty file would be graded as an attempt too.
  writeFileSync(`${file}.new`, partial);
  renameSync(`${file}.new`, file);
}

it.runIf(hasTmux())("the README's screenshot is up to date (RECORD=1 updates it)", async () => {
  const launch = `COURSE_THEME=dark EDITOR=vi '${process.execPath}' '${cliPath}' launch`;
  const terminal = openTerminal(80, 25, folder, launch);
  try {
    await terminal.waitFor('Enter create');
    terminal.send('Enter');
    await terminal.waitFor('Schedule your first Pod');
    terminal.send('Escape');
    await terminal.waitFor(/0 of \d+ done/);
    terminal.send('/', 'etcd/mvcc-store', 'Enter', 'Enter');
    await terminal.waitFor('55 minutes');
    writePartialSolution(join(folder, 'my-cluster', 'etcd', 'mvcc-store.ts'));
    await terminal.waitFor('creates no revision when');
    const path = join(root, 'docs', 'screen.svg');
    const draw = () =>
      drawSvg(
        terminal.screenWithColors(),
        80,
        'The terminal UI of course, with the verdict on a store that is half written',
      );
    if (process.env.RECORD) writeFileSync(path, draw());
    // Poll, because a save may be graded twice and the screen shows that while it happens.
    await expect.poll(draw).toBe(readFileSync(path, 'utf8'));
    terminal.send('q');
    await terminal.waitFor('ended with 0');
  } finally {
    terminal.close();
  }
});
