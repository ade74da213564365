import { expect, it } from 'vitest';
import { runCode } from './run-code.ts';

const noImports = (): undefined => undefined;

it('each run of a text gives the exports of a fresh module', () => {
  const run = () => runCode('exports.list = [1];', 'x.js', noImports);
  expect(run()).toEqual({ list: [1] });
  expect(run().list).not.toBe(run().list);
});

it('an error in the first line keeps its column', () => {
  expect(() => runCode("throw new Error('x')", 'x.js', noImports)).toThrow(
    expect.objectContaining({ stack: expect.stringContaining('x.js:1:7') }),
  );
});
