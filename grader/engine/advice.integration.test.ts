import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { courseRoot } from '../course-root.ts';
import { formatLinesReport } from '../report/lines.ts';
import { formatTextReport } from '../report/text.ts';
import { listAdvice } from '../verdict/advice.ts';
import { Grader } from './grader.ts';

const grader = Grader.open();
const catalog = readCatalog(courseRoot);

afterAll(() => grader.close());

async function gradeFile(id: string, file: string) {
  const exercise = catalog.find((each) => each.id === id)!;
  const record = await grader.grade({ exercise, root: exercise.answerKey, file, owner: 'author' });
  return { record, text: formatTextReport(record, exercise) };
}

it.each([
  ['garbage-collector', 'one-decision-with-early-returns', /still has an entry for each.*rule 4/],
  ['garbage-collector', 'from-the-hints', /scans every object.*rule 5/],
  ['informer-workqueue', 'times-and-places', /still has an entry for each.*rule 12/],
])(
  'a previously accepted solution of %s (%s) keeps its points and gets advice about its flaw',
  async (id, name, advice) => {
    const { record, text } = await gradeFile(`controllers/${id}`, `accepted/${name}.ts`);
    expect([record.status, record.points]).toEqual(['passed', 100]);
    expect(listAdvice(record)).toEqual([expect.stringMatching(advice)]);
    expect(text.replaceAll('\n', ' ')).toMatch(advice);
    expect(formatLinesReport(record)).toMatch(advice);
  },
);

it('a previously accepted flow-control solution that starves a long queue passes with advice', async () => {
  const file = 'accepted/shuffle-sharding-and-fair-queuing.ts';
  const { record } = await gradeFile('apiserver/flow-control', file);
  expect([record.status, record.points]).toEqual(['passed', 100]);
  expect(listAdvice(record)).toEqual([expect.stringMatching(/Rule 9: crawler was always busy/)]);
});

it('a released heartbeat that only rereads the Lease after some rejections passes with advice', async () => {
  const file = 'released/reference-ee9ba68.ts';
  const { record } = await gradeFile('kubelet/node-registration-heartbeat', file);
  expect([record.status, record.points]).toEqual(['passed', 100]);
  expect(listAdvice(record)).toEqual([
    expect.stringMatching(/update is rejected with InternalError.*rule 14/),
    expect.stringMatching(/rejects the create.*rule 14/),
    expect.stringMatching(/rejects a read.*rule 14/),
  ]);
});

it('a mergeLayers that builds a RegExp from a path passes with advice', async () => {
  const exercise = catalog.find(({ id }) => id === 'kubelet/image-store')!;
  const root = createTempDir('advice-');
  const source = readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8').replace(
    /path\.startsWith\(`.*`\)/,
    "new RegExp('^' + folder.replaceAll('.', '[.]') + '/').test(path)",
  );
  writeFileSync(join(root, 'solution.ts'), source);
  const record = await grader.grade({ exercise, root, file: 'solution.ts', owner: 'author' });
  expect([record.status, record.points]).toEqual(['passed', 100]);
  expect(listAdvice(record)).toEqual([expect.stringContaining('a path such as /bin/[')]);
});

it.each([
  'controllers/garbage-collector',
  'controllers/informer-workqueue',
  'kubelet/image-store',
  'kubelet/node-registration-heartbeat',
])('the reference solution of %s gets no advice', async (id) => {
  const { record } = await gradeFile(id, 'reference.ts');
  expect([record.status, listAdvice(record)]).toEqual(['passed', []]);
});
