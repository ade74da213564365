import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, secretFiles } from '../../exercises/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';

/**
 * Reads the reference solution. Throws UsageError if this copy of the course has no answer keys.
 */
export function readReferenceSolution({ id, answerKey }: Exercise): string {
  try {
    return readFileSync(join(answerKey, secretFiles.reference), 'utf8');
  } catch {
    throw new UsageError(
      t('This copy of the course has no reference solution for {id}.', { id }),
      t('Whoever gave you the course left out the answer keys.'),
    );
  }
}
