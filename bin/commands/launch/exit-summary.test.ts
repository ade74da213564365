import { expect, it } from 'vitest';
import { fixtureOutline } from '../../tui/fixture/outline.ts';
import { corePathIds, createPassedProgress } from '../../tui/fixture/passed-progress.ts';
import { failedRecord, passedRecord } from '../../tui/fixture/records.ts';
import { formatExitMessage, getNextTitle, wrapExitMessage } from './exit-summary.ts';

const resumeHint = 'To continue: npx course launch';

it("the exit message is one line with the verdict, what's next and how to resume", () => {
  expect(formatExitMessage(failedRecord, null, fixtureOutline)).toBe(
    `etcd/mvcc-store: 30 of 100 points so far. ${resumeHint}`,
  );
  expect(formatExitMessage(passedRecord, 'Watch', fixtureOutline)).toBe(
    `etcd/mvcc-store: ✓ passed, 100 of 100 points. Next: Watch. ${resumeHint}`,
  );
  expect(formatExitMessage(null, 'Watch', fixtureOutline)).toBe(`Next: Watch. ${resumeHint}`);
  expect(formatExitMessage(passedRecord, null, fixtureOutline)).toBe(
    `etcd/mvcc-store: ✓ passed, 100 of 100 points. ${resumeHint}`,
  );
});

it('names no other step after a failing verdict', () => {
  const progress = createPassedProgress(corePathIds, corePathIds.at(-1)!);
  expect(getNextTitle(fixtureOutline, progress, failedRecord)).toBeNull();
});

it('the ending is next only after the last ★ exercise has passed', () => {
  const last = corePathIds.at(-1)!;
  expect(getNextTitle(fixtureOutline, createPassedProgress(corePathIds, last))).toBe(
    'The end of the core path',
  );
  expect(
    getNextTitle(fixtureOutline, createPassedProgress(corePathIds.slice(1), last)),
  ).not.toContain('The end');
});

it('a long exit message wraps between words, but not inside the command', () => {
  expect(wrapExitMessage(`Next: A store that is the whole memory. ${resumeHint}`, 38)).toBe(
    `Next: A store that is the whole\nmemory. ${resumeHint}\n`,
  );
  expect(wrapExitMessage(`Next: Watch the memory. ${resumeHint}`, 36)).toBe(
    `Next: Watch the memory.\n${resumeHint}\n`,
  );
});
