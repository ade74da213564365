import { expect, it } from 'vitest';
import { fixtureOutline } from '../../tui/fixture/outline.ts';
import { passAll, stars } from '../../tui/fixture/passes.ts';
import { failedRecord, passedRecord } from '../../tui/fixture/records.ts';
import { farewellText, nextTitle, wrapFarewell } from './farewell.ts';

const back = 'To continue: npx course launch';

it('who leaves reads one line: the verdict, what is next, how to come back', () => {
  expect(farewellText(failedRecord, 'Watch', fixtureOutline)).toBe(
    `etcd/mvcc-store: 30 of 100 points so far. ${back}`,
  );
  expect(farewellText(passedRecord, 'Watch', fixtureOutline)).toBe(
    `etcd/mvcc-store: ✓ passed, 100 of 100 points. Next: Watch. ${back}`,
  );
  expect(farewellText(null, 'Watch', fixtureOutline)).toBe(`Next: Watch. ${back}`);
  expect(farewellText(passedRecord, null, fixtureOutline)).toBe(
    `etcd/mvcc-store: ✓ passed, 100 of 100 points. ${back}`,
  );
});

it('the end is next after the last ★, and not before', () => {
  const last = stars.at(-1)!;
  expect(nextTitle(fixtureOutline, passAll(stars, last))).toBe('The end of the core path');
  expect(nextTitle(fixtureOutline, passAll(stars.slice(1), last))).not.toContain('The end');
});

it('a long farewell breaks between words, and not in the command', () => {
  expect(wrapFarewell(`Next: A store that is the whole memory. ${back}`, 38)).toBe(
    `Next: A store that is the whole\nmemory. ${back}\n`,
  );
  expect(wrapFarewell(`Next: Watch the memory. ${back}`, 36)).toBe(
    `Next: Watch the memory.\n${back}\n`,
  );
});
