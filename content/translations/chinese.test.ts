import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { courseRoot } from '../../grader/index.ts';
import { nightly } from '../../test/support/nightly.ts';
import { findMissingMessages } from './check-messages.ts';

// These run nightly, so that contributors don't need to know Chinese.
it.for(['lessons', 'exercises', 'cluster/goals'])('translates every text in %s', nightly, (dir) => {
  const translations = readdirSync(join(courseRoot, dir), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\b(en|brief|hints|guide|goal)\.md$/.test(path))
    .map((path) => path.replace(/(en\.)?md$/, 'zh-CN.md'));
  expect(translations).not.toEqual([]);
  expect(translations.filter((path) => !existsSync(join(courseRoot, dir, path)))).toEqual([]);
});

it('translates every message', nightly, () => {
  expect(findMissingMessages(courseRoot, 'zh-CN')).toEqual([]);
});
