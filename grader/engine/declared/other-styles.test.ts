import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { type Exercise, readCatalog } from '../../../exercises/catalog.ts';
import { splitCases } from '../../../test/support/nightly.ts';
import { courseRoot } from '../../course-root.ts';
import { Grader } from '../grader.ts';
import { referenceText } from '../testing/exercises.ts';
import { plainVitest } from '../testing/plain-vitest.ts';
import { restyle, type Style, styles } from '../testing/restyle.ts';
import { declaredTypes } from './declared-types.ts';

const root = mkdtempSync(join(tmpdir(), 'course-styles-'));
const grader = Grader.open();
const exercises = readCatalog(courseRoot).filter(
  (exercise) => Object.keys(declaredTypes(exercise)).length > 0,
);

afterAll(async () => {
  await grader.close();
  rmSync(root, { recursive: true });
});

function writeRestyled(exercise: Exercise, style: Style): void {
  const path = join(root, exercise.file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, restyle(referenceText(exercise), declaredTypes(exercise), style));
}

describe.each(styles)('a reference whose results have %s', { timeout: 120_000 }, (style) => {
  for (const [exercise, tier] of splitCases(exercises, 3))
    it(`passes ${exercise.id}`, tier, async () => {
      writeRestyled(exercise, style);
      const record = await grader.grade({ exercise, root, patience: 200, owner: 'the author' });
      expect(record.problem).toBeNull();
      expect(record.tests.find(({ status }) => status !== 'passed')).toBeUndefined();
    });

  it('passes under plain vitest as well', async () => {
    const exercise = exercises.find(({ id }) => id === 'etcd/txn-cas-cad')!;
    writeRestyled(exercise, style);
    const verdicts = (await plainVitest(root, [exercise.id])).get(exercise.id)!;
    expect(new Set(Object.values(verdicts))).toEqual(new Set([true]));
  });
});
