import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { printText } from './terminal.ts';

it('escapes terminal control sequences in printed names, logs and errors', () => {
  const stream = new PassThrough({ encoding: 'utf8' });
  printText('Pod web: \u001b]0;title\u0007\u001b[31mred\u009b2J ✓\n', stream);
  expect(stream.read()).toBe('Pod web: \\u001b]0;title\\u0007\\u001b[31mred\\u009b2J ✓\n');
});
