import { expect, it } from 'vitest';
import { runCode } from './run-code.ts';

const noImports = (): undefined => undefined;

it('returns the exports of a fresh module on each run', () => {
  const run = () => runCode('exports.list = [1];', 'x.js', noImports);
  expect(run()).toEqual({ list: [1] });
  expect(run().list).not.toBe(run().list);
});

it('reports the right column for an error on the first line', () => {
  expect(() => runCode("throw new Error('x')", 'x.js', noImports)).toThrow(
    expect.objectContaining({ stack: expect.stringContaining('x.js:1:7') }),
  );
});
