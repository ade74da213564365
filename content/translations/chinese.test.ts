import {
  copyFileSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { hashOriginal, readTranslation } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { nightly } from '../../test/support/nightly.ts';
import { checkMessages, findMissingMessages } from './check-messages.ts';
import { checkTranslations } from './check-translations.ts';
import { findTranslations } from './find-translations.ts';

it('keeps showing every translated text, as stale, after a typo is fixed in the English', () => {
  const dir = mkdtempSync(join(tmpdir(), 'course-typo-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const { kind, file, original, language } of findTranslations(courseRoot)) {
    if (kind === 'manual' || !file.endsWith('.md')) continue;
    const english = readFileSync(original, 'utf8');
    if (!readFileSync(file, 'utf8').includes(hashOriginal(english))) continue;
    const edited = join(dir, basename(original));
    writeFileSync(edited, `${english}.`);
    copyFileSync(file, join(dir, basename(file)));
    expect.soft(readTranslation(edited, language).isStale, file).toBe(true);
  }
});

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

it('has no stale translations, in any language', nightly, () => {
  const findings = [...checkTranslations(courseRoot), ...checkMessages(courseRoot)];
  expect(findings.map(({ message }) => message)).toEqual([]);
});
