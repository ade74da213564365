import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { hasTmux, openTerminal } from '../../support/tmux.ts';
import { drawSvg } from './draw-svg.ts';

const root = join(import.meta.dirname, '../../..');
const program = builtFile('course.js');
const folder = mkdtempSync(join(tmpdir(), 'course-picture-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** A learner who is in the middle: two steps work, the third one has a mistake, two are not written. */
function writeHalfOfTheStore(file: string): void {
  const key = join(root, 'grader', 'answer-keys', 'etcd', 'mvcc-store', 'reference.ts');
  const whole = readFileSync(key, 'utf8');
  const half = whole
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
  // In one step, because an empty file would be an attempt, too.
  writeFileSync(`${file}.new`, half);
  renameSync(`${file}.new`, file);
}

it.runIf(hasTmux())('the README shows the screen as it is (RECORD=1 draws it anew)', async () => {
  const launch = `EDITOR=vi '${process.execPath}' '${program}' launch`;
  const terminal = openTerminal(80, 25, folder, launch);
  try {
    await terminal.waitFor('Enter create');
    terminal.send('Enter');
    await terminal.waitFor('Schedule your first Pod');
    terminal.send('Escape');
    await terminal.waitFor(/0 of \d+ done/);
    terminal.send('/', 'etcd/mvcc-store', 'Enter', 'Enter');
    await terminal.waitFor('55 minutes');
    writeHalfOfTheStore(join(folder, 'my-cluster', 'etcd', 'mvcc-store.ts'));
    await terminal.waitFor('creates no revision when');
    const path = join(root, 'docs', 'screen.svg');
    const draw = () =>
      drawSvg(
        terminal.colors(),
        80,
        'The terminal UI of course, with the verdict on a store that is half written',
      );
    if (process.env.RECORD) writeFileSync(path, draw());
    // A save can be graded twice, and the screen says so meanwhile.
    await expect.poll(draw).toBe(readFileSync(path, 'utf8'));
    terminal.send('q');
    await terminal.waitFor('ended with 0');
  } finally {
    terminal.close();
  }
});
