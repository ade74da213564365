// @module-tag slow
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../course-root.ts';
import { createTrapFinder } from './find-traps.ts';
import { styles } from './testing/restyle.ts';

it.each(readCatalog(courseRoot))(
  'blames no line in the stub or the solutions of $id',
  ({ dir, answerKey }) => {
    const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
    const accepted = join(answerKey, 'accepted');
    const reference = read(answerKey, 'reference.ts');
    const sources = [
      read(dir, 'stub.ts'),
      reference,
      ...Object.values(styles).map((restyle) => restyle(reference)),
      ...(existsSync(accepted) ? readdirSync(accepted) : []).map((name) => read(accepted, name)),
    ];
    expect(
      sources.flatMap((source) => createTrapFinder(source, '')({ message: '', at: null }) ?? []),
    ).toEqual([]);
  },
);
