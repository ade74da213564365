import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { hasTmux, openTerminal, type Terminal } from '../../support/tmux.ts';
import { goHomeAtFirstStart } from './first-start.ts';

const cliPath = process.env.COURSE_PROGRAM ?? builtFile('course.js');
let folder: string;
let terminal: Terminal;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course spoken '));
  const launch = `ACCESSIBLE=1 '${process.execPath}' '${cliPath}' launch`;
  terminal = openTerminal(80, 150, folder, launch);
});
afterEach(() => {
  terminal.close();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

describe.runIf(hasTmux())('with a screen reader', () => {
  it('each key appends only the new text, without using the alternate screen', async () => {
    await goHomeAtFirstStart(terminal);
    terminal.send('j');
    await terminal.waitFor('Selected: lesson, to do: Cluster architecture');
    terminal.send('j');
    await terminal.waitFor('Selected: lesson, to do: Resource requests and limits');
    terminal.send('j');
    const output = await terminal.waitFor(
      'Selected: exercise, to do: Resource requests and node fit',
    );
    expect(output.match(/0 of \d+ done {2}/g)).toHaveLength(1);
    expect(output.match(/etcd: \d+ of \d+ exercises passed\./g)).toHaveLength(1);
    expect(terminal.modes()).toMatchObject({ alternateScreen: false, mouse: false });
    expect(output).not.toMatch(/[│╭╰┃▸]/);
    terminal.send('q');
    await terminal.waitFor('ended with 0');
  });
});
