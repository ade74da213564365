import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { hasTmux, openTerminal, type Terminal } from '../../support/tmux.ts';
import { goHomeAtFirstStart } from './first-start.ts';

const root = join(import.meta.dirname, '../../..');
const cliPath = process.env.COURSE_PROGRAM ?? builtFile('course.js');
const reference = join(root, 'grader', 'answer-keys', 'etcd', 'mvcc-store', 'reference.ts');
let folder: string;
let terminal: Terminal | undefined;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-simulation-'));
});
afterEach(() => {
  terminal?.close();
  rmSync(folder, { recursive: true, force: true });
});

describe.runIf(hasTmux())('a simulation in a real terminal', () => {
  it('a learner who has passed can step through their own store, rewind, intervene and let it run', async () => {
    const screen = openTerminal(80, 24, folder, `'${process.execPath}' '${cliPath}' launch`);
    terminal = screen;
    await goHomeAtFirstStart(screen);
    copyFileSync(reference, join(folder, 'my-cluster', 'etcd', 'mvcc-store.ts'));
    screen.send('/', 'etcd/mvcc-store', 'Enter', 'Enter');
    await screen.waitFor('100 of 100');
    screen.send('p');
    await screen.waitFor('with your code');
    screen.send('Space', 'Space');
    await screen.waitFor(/moment 2\b/);
    screen.send('Left', 'Enter', 'Enter');
    await screen.waitFor('You disconnect watcher 1');
    expect(screen.screen()).not.toContain('Choices');
    screen.send('r');
    const fourOrLater = /moment ([4-9]|\d{2,})\b/;
    await screen.waitFor(fourOrLater);
    screen.send('r', 'Escape');
    await screen.waitFor('Brief');
    screen.send('p');
    await screen.waitFor(fourOrLater);
    screen.send('q');
    await screen.waitFor('ended with 0');
  });
});
