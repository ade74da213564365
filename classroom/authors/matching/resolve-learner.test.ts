import { expect, it } from 'vitest';
import { resolveLearner } from './resolve-learner.ts';

const learners = [
  { id: '1001', name: 'Ada Marie Abel', email: 'aabel@example.org' },
  { id: '48238', name: 'Zhang, Wei', email: 'wei@example.org' },
  { id: '48239', name: 'Zhang, Wei', email: '' },
  { id: '1004', name: "José O'Brien-Müller", email: '' },
  { id: '1005', name: '王小明', email: '' },
  { id: 'ben', name: 'Ben Ott', email: '' },
  { id: '1007', name: 'Ben Kim', email: '' },
];
const resolve = (query: string) => resolveLearner(learners, (learner) => learner, query).id;

it.each([
  ['1001', ['ada', 'ABEL', 'Abel, Ada', 'A. Abel', 'aabel', 'Ada Abel, 1001', '1001 - Ada']],
  ['48238', ['Zhang, Wei (48238)', 'Wei Zhang 048238', '"Wei Zhang" <wei@example.org>']],
  ['1004', ['jose', 'muller', 'Mueller', 'O’Brien']],
  ['1005', ['小明', '王', '王 小明 (1005)']],
  ['ben', ['Ben', 'Ben Ott (ben)', 'Ott, Ben (ben)']],
])('finds student %s by each of %j', (id, queries) => {
  expect(queries.map(resolve)).toEqual(queries.map(() => id));
});

it.each(['wei', 'Wei Zhang'])('lists everyone whom %s could mean', (query) => {
  expect(() => resolve(query)).toThrow('Zhang, Wei (48238), Zhang, Wei (48239)');
});

it.each(['', '-', 'a', 'Ad', '100', 'Ada Kim', 'Ada Abel (48238)', 'Ada (9)', 'Wei Wei'])(
  'finds no one for %j',
  (query) => {
    expect(() => resolve(query)).toThrow('has no student');
  },
);

it('suggests the student whose name was mistyped', () => {
  const fix = expect.stringContaining('Did you mean Ada Marie Abel (1001)?');
  expect(() => resolve('Adda Able')).toThrow(expect.objectContaining({ fix }));
});
