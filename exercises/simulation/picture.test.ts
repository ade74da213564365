import { expect, it } from 'vitest';
import { line, span } from './picture.ts';

it('builds a line from strings and spans', () => {
  expect(line('node ', span('1', 'strong'))).toEqual([
    { text: 'node ', tone: 'plain' },
    { text: '1', tone: 'strong' },
  ]);
});
