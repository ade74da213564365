import { expect, it } from 'vitest';
import { tellMachineTrouble } from './machine-trouble.ts';

const failure = (code: string, path?: string) => Object.assign(new Error('no'), { code, path });

it('a full disk is told as one, with what to do', () => {
  expect(tellMachineTrouble(failure('ENOSPC', '/results/index.html'))).toBe(
    'The disk is full. (/results/index.html)\nFree up some space, then run the same command again.',
  );
  expect(tellMachineTrouble(failure('SQLITE_FULL'))).toMatch(/^The disk is full\./);
  expect(tellMachineTrouble(failure('SQLITE_IOERR_WRITE'))).toMatch(
    /^A disk I\/O error occurred\./,
  );
});

it('anything else may be a mistake of ours', () => {
  expect(tellMachineTrouble(new TypeError('x is undefined'))).toBeUndefined();
  expect(tellMachineTrouble(failure('ENOENT'))).toBeUndefined();
  expect(tellMachineTrouble('text')).toBeUndefined();
});
