import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../test/support/create-temp-dir.ts';
import { readTextFile } from './translations.ts';

it('falls back to the English text until there is a translation', () => {
  const dir = createTempDir('course-translations-');
  writeFileSync(join(dir, 'brief.md'), '# Leases');
  expect(readTextFile({ dir }, 'brief', 'pl')).toMatchObject({ text: '# Leases', language: 'en' });
  writeFileSync(join(dir, 'brief.pl.md'), '<!-- stamp -->\n\n# Dzierżawy');
  expect(readTextFile({ dir }, 'brief', 'pl')).toMatchObject({
    text: '# Dzierżawy',
    language: 'pl',
  });
});
