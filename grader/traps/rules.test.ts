import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { t } from '../../text/messages.ts';
import { courseRoot } from '../course-root.ts';
import { parseSource } from '../syntax/syntax-tree.ts';
import type { Failure } from '../verdict/symptoms.ts';
import { createTrapFinder, findBestCandidate, listCandidates, rules } from './find-traps.ts';
import {
  called,
  correctExamples,
  differs,
  neverRightExamples,
  read,
  symptomExamples,
} from './testing/examples.ts';
import { styles } from './testing/restyle.ts';

const wrongValue = { message: '', at: null };
const examples = [...neverRightExamples, ...symptomExamples];
const wrap = (code: string) =>
  `function run(xs: number[], map: Map<number, number>, counts: Record<string, number>, pod: Pod, key: string) {\n${code}\n}`;

function explain(code: string, failure?: Partial<Failure>): string | undefined {
  const trap = createTrapFinder(wrap(code), '')({ ...wrongValue, code, ...failure });
  return trap && t(trap.message, trap.values);
}

it.for(examples)('explains %s', ([code, note, failure]) => {
  expect(explain(code, failure)).toContain(note);
});

it.each(symptomExamples.map(([code]) => code))(
  "doesn't blame %s for an unrelated failure",
  (code) => {
    expect(explain(code, differs('2', '3'))).toBeUndefined();
  },
);

it('has an example for every rule', () => {
  const names = examples.map(
    ([code, , failure]) =>
      findBestCandidate(listCandidates(parseSource(wrap(code)), ''), {
        ...wrongValue,
        code,
        ...failure,
      })?.rule.name,
  );
  expect([...new Set(names)].sort()).toEqual(rules.map(({ name }) => name).sort());
});

const logicFailures = [
  differs('2', '4'),
  differs('null', '"a"'),
  differs('["a"]', '[]'),
  differs('[9, 10]', '[10, 9]'),
];
const suspiciousFailures = [
  differs('1', 'NaN'),
  differs('3', '3.5'),
  differs('25', '25000'),
  called('[], { tolerations: [], priority: 0 }'),
  read('name'),
];

it.each(correctExamples)('never blames %s, or lets it hide a trap', (code) => {
  for (const failure of [...logicFailures, ...suspiciousFailures])
    expect(explain(code, failure)).toBeUndefined();
  expect(explain(`${code}\nuse(total / 2)`, differs('3', '3.5'))).toContain('never rounds');
});

it.each(Object.entries(styles))('blames no line of a solution with %s', (_, restyle) => {
  for (const id of [
    'start/warm-up',
    'etcd/mvcc-store',
    'scheduler/node-resources-fit',
    'controllers/replicaset',
  ]) {
    const source = readFileSync(join(courseRoot, 'grader/answer-keys', id, 'reference.ts'), 'utf8');
    const find = createTrapFinder(restyle(source), '');
    expect(logicFailures.flatMap((failure) => find({ ...wrongValue, ...failure }) ?? [])).toEqual(
      [],
    );
  }
});
