import { expect, it } from 'vitest';
import { plainText } from '../../../../../text/line.ts';
import { ruleRows } from './rule-rows.ts';

it('quotes the most relevant rule in full and lists the others by number', () => {
  const rules = [1, 2, 3].map((number) => ({ number, text: 'One.\nTwo.', groups: [] }));
  expect(ruleRows({ rules, mostRelevant: rules.toReversed() }, 40, 4).map(plainText)).toEqual([
    'rule 3    One.',
    '          Two.',
    'see       rules 1 and 2 in the brief (Tab)',
  ]);
});
