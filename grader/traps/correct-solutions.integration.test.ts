import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/index.ts';
import { nightlyUnless } from '../../test/support/nightly.ts';
import { courseRoot } from '../course-root.ts';
import { createTrapFinder } from './find-traps.ts';
import { styles } from './testing/restyle.ts';

const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
const findTraps = (sources: readonly string[]) =>
  sources.flatMap((source) => createTrapFinder(source, '')({ message: '', at: null }) ?? []);

describe.each(readCatalog(courseRoot))('$id', ({ dir, answerKey, heart }) => {
  const reference = read(answerKey, 'reference.ts');

  it('gets no blame in the stub or the reference solution', () => {
    expect(findTraps([read(dir, 'stub.ts'), reference])).toEqual([]);
  });

  it('gets no blame in solutions in other styles', nightlyUnless(heart), () => {
    const accepted = join(answerKey, 'accepted');
    const sources = [
      ...Object.values(styles).map((restyle) => restyle(reference)),
      ...(existsSync(accepted) ? readdirSync(accepted) : []).map((name) => read(accepted, name)),
    ];
    expect(findTraps(sources)).toEqual([]);
  });
});
