import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createTempDir } from '../../../../test/support/create-temp-dir.ts';
import { GoalNotices } from './goal-notices.ts';

let notices: GoalNotices;
let shown: string[];
let folder: string;
let isBusy: boolean;

beforeEach(() => {
  vi.useFakeTimers();
  shown = [];
  notices = new GoalNotices();
  notices.report('0 of 2 Pods are ready.');
  folder = createTempDir('notices-');
  isBusy = false;
  notices.attach(folder, print);
});
afterEach(() => void vi.useRealTimers());

/** Does what the shell does when it's woken. */
function print(): void {
  if (isBusy) return;
  for (const path of [join(folder, 'notice'), join(folder, 'status')].filter(existsSync)) {
    shown.push(readFileSync(path, 'utf8').trim());
    rmSync(path);
  }
}

function finishCommand(): void {
  isBusy = false;
  writeFileSync(join(folder, 'prompted'), '');
}

function reportFor(seconds: number, missing: string | undefined): void {
  for (let second = 0; second < seconds; second++) {
    notices.report(missing);
    if (missing === undefined) return;
    vi.advanceTimersByTime(1000);
  }
}

it('gives the next command time to take effect', () => {
  reportFor(2, 'The Pod was deleted.');
  finishCommand();
  reportFor(2, 'The Pod was deleted.');
  expect(shown).toEqual([]);
});

it('shows a status that a long command held back, if it still holds', () => {
  isBusy = true;
  reportFor(5, 'The Pod was deleted.');
  finishCommand();
  reportFor(5, 'The Pod was deleted.');
  expect(shown).toEqual(['Not yet: The Pod was deleted.']);
});

it.each([true, false])('repeats a status that comes back only after a command: %s', (hasRun) => {
  reportFor(5, 'The Pod crashed.');
  if (hasRun) finishCommand();
  reportFor(1, 'The Pod is starting.');
  reportFor(5, 'The Pod crashed.');
  expect(shown).toHaveLength(hasRun ? 2 : 1);
});

it("doesn't mistake a name for a count", () => {
  reportFor(5, 'node-1 is cordoned.');
  reportFor(5, 'node-2 is cordoned.');
  expect(shown).toHaveLength(2);
});

it('says once why a shortcut was rejected', () => {
  reportFor(5, 'The Pod was deleted.');
  reportFor(5, 'The Pod was deleted.');
  expect(shown).toEqual(['Not yet: The Pod was deleted.']);
});

it('skips changing counts and passing states on the way to success', () => {
  reportFor(5, '1 of 2 Pods are ready.');
  reportFor(1, 'An old Pod is still running.');
  reportFor(5, undefined);
  expect(shown).toEqual([expect.stringContaining("You've reached the goal.")]);
});

it('announces restored service with the next step', () => {
  reportFor(5, '✓ You restored service.\nNow prevent it.');
  expect(shown).toEqual(['✓ You restored service.\nNow prevent it.']);
});

it('says nothing once the shell has exited', () => {
  reportFor(1, 'The Pod was deleted.');
  notices.detach();
  reportFor(5, undefined);
  expect(shown).toEqual([]);
});
