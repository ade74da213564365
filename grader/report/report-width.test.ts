import { stripVTControlCharacters } from 'node:util';
import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import type { Exercise } from '../../exercises/index.ts';
import { widthOf } from '../../text/index.ts';
import { courseRoot } from '../course-root.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import { getExerciseSteps } from '../verdict/rules/steps.ts';
import { createFakeRecord, createFakeTest } from '../verdict/testing/fake-record.ts';
import type { Paint } from './paint.ts';
import { formatStepReport } from './step-report.ts';
import { formatTextReport } from './text.ts';

const sentence = 'is a long sentence that goes on '.repeat(4).trim();
const bold: Paint = (_, text) => `\u001B[1m${text}\u001B[22m`;

/** Returns a record for each kind of verdict. */
function createRecords({ id, file, points }: Exercise): ResultRecord[] {
  const at = { file, line: 100, column: 10 };
  const create = (test: Partial<TestResult>, record?: Partial<ResultRecord>) =>
    createFakeRecord({
      exercise: id,
      groups: Object.entries(points).map(([group, worth]) => ({ group, worth, earned: worth })),
      tests: Object.keys(points).flatMap((group) => [
        createFakeTest(group, sentence, test),
        createFakeTest(group, 'passes'),
      ]),
      typeErrors: [{ at, message: sentence }],
      ...record,
    });
  return [
    create({ advice: sentence, output: 'hello' }, { status: 'passed' }),
    create({ status: 'failed', message: sentence, at }),
    create({ status: 'failed', received: 'NotImplemented: not implemented yet: step 1: run', at }),
    create({ status: 'not-run' }),
    create({}, { tests: [], problem: { kind: 'load', message: sentence, at } }),
  ];
}

it("fits every exercise's verdicts in 80 columns, with whole commands and aligned points", () => {
  for (const exercise of readCatalog(courseRoot)) {
    for (const record of createRecords(exercise)) {
      const options = { exercise, steps: getExerciseSteps(exercise), paint: bold };
      const text = formatStepReport(record, options) + formatTextReport(record, exercise, options);
      const rows = stripVTControlCharacters(text).split('\n');
      expect(rows.filter((row) => widthOf(row) > 80 || /npx( course( \w+)?)?$/.test(row))).toEqual(
        [],
      );
      const table = rows.filter((row) => /^ {2}\S +\d+ .* points$/.test(row));
      expect(new Set(table.map(widthOf)).size).toBeLessThan(2);
    }
  }
});
