import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readTextFile } from './translations.ts';

it('falls back to the English text until there is a translation', () => {
  const dir = mkdtempSync(join(tmpdir(), 'course-translations-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, 'brief.md'), '# Leases');
  expect(readTextFile({ dir }, 'brief', 'pl')).toMatchObject({ text: '# Leases', language: 'en' });
  writeFileSync(join(dir, 'brief.pl.md'), '<!-- stamp -->\n\n# Dzierżawy');
  expect(readTextFile({ dir }, 'brief', 'pl')).toMatchObject({
    text: '# Dzierżawy',
    language: 'pl',
  });
});
