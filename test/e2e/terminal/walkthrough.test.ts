import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { nightly } from '../../support/nightly.ts';
import { hasTmux, openTerminal, type Terminal } from '../../support/tmux.ts';

const root = join(import.meta.dirname, '../../..');
// COURSE_PROGRAM selects another build of the CLI, such as an installed package.
const cliPath = process.env.COURSE_PROGRAM ?? builtFile('course.js');
const launch = `'${process.execPath}' '${cliPath}' launch`;
const answerKey = join(root, 'grader', 'answer-keys', 'etcd', 'mvcc-store');
const warmUp = join(root, 'grader', 'answer-keys', 'start', 'warm-up');
let folder: string;
let terminal: Terminal | undefined;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course walk 集群 '));
});
afterEach(() => {
  terminal?.close();
  terminal = undefined;
  rmSync(folder, { recursive: true, force: true });
});

describe.runIf(hasTmux())('in a terminal of 80x24', () => declareTests(80, 24));
describe.runIf(hasTmux())('in a terminal of 120x40', nightly, () => declareTests(120, 40));

function declareTests(columns: number, rows: number): void {
  const open = () => {
    terminal = openTerminal(columns, rows, folder, launch);
    return terminal;
  };

  it('a learner creates the workspace, reads, answers, fails, passes, quits and resumes', async () => {
    let screen = open();
    await screen.waitFor('Enter create');
    screen.send('Enter');
    await screen.waitFor('Schedule your first Pod');
    copyFileSync(join(warmUp, 'reference.ts'), join(folder, 'my-cluster', 'start', 'warm-up.ts'));
    await screen.waitFor(/100 of 100|✓ .*passed/i);
    screen.send(']');
    await screen.waitFor('This is the map of your cluster');
    screen.send(']');
    await screen.waitFor('Three copies, around the clock');
    screen.send('Tab');
    await screen.waitFor('Question 1 of');
    screen.send('1');
    await screen.waitFor(/[✓✗] 1\./);
    screen.send('Escape', 'Escape');
    await screen.waitFor(/1 of \d+ done/);
    screen.send('/', 'etcd/mvcc-store', 'Enter', 'Enter');
    await screen.waitFor(/55 minutes/);

    const file = join(folder, 'my-cluster', 'etcd', 'mvcc-store.ts');
    const reference = readFileSync(join(answerKey, 'reference.ts'), 'utf8');
    writeFileSync(file, reference.replace('#revision = 1;', '#revision = 0;'));
    await screen.waitFor('starts at revision 1');
    copyFileSync(join(answerKey, 'reference.ts'), file);
    await screen.waitFor(/✓ Passed/);
    screen.send('q');
    await screen.waitFor('ended with 0');
    expect(screen.screen()).toContain('etcd/mvcc-store');
    screen.close();

    screen = open();
    // The exercise has passed, so the lesson that's still next opens. Skipping it leaves it unread.
    await screen.waitFor('Cluster architecture');
    screen.send(']');
    await screen.waitFor('Skip “Cluster architecture');
    screen.send('y');
    await screen.waitFor('› Resource requests and limits');
    screen.send('Escape');
    await screen.waitFor(/◐ lesson +Cluster architecture.* skipped/);
    screen.send('/', 'etcd/mvcc-store', 'Enter');
    await screen.waitFor(/● exercise +The MVCC store .*100 of 100/);
    screen.send('q');
    await screen.waitFor('ended with 0');
  });

  it('redraws after a resize, and asks for more space in a tiny terminal', async () => {
    const screen = open();
    await screen.waitFor('Enter create');
    screen.resize(40, 10);
    await screen.waitFor('Resize it');
    screen.resize(columns, rows);
    await screen.waitFor('Enter create');
    screen.send('q');
    await screen.waitFor('ended with 0');
  });
}
