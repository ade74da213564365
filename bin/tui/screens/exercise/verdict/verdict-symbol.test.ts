import { expect, it } from 'vitest';
import { begunRecord, halfRecord, passedRecord } from '../../../fixture/records.ts';
import { verdictSymbol } from './verdict-symbol.ts';

it('gives each verdict status its own symbol', () => {
  const symbols = [begunRecord, halfRecord, passedRecord].map((record) => verdictSymbol(record)[0]);
  expect(symbols).toEqual(['◐', '✗', '✓']);
  const tests = begunRecord.tests.filter(({ status }) => status !== 'passed');
  expect(verdictSymbol({ ...begunRecord, tests })[0]).toBe('○');
});
