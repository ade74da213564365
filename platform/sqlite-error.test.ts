import { expect, it } from 'vitest';
import { nameSqliteError } from './sqlite-error.ts';

it.each([
  ['a failed write', 778, 'SQLITE_IOERR'],
  ['a read-only directory', 1544, 'SQLITE_READONLY_DIRECTORY'],
  ['a broken constraint', 1555, 'ERR_SQLITE_ERROR'],
])('names %s', (_, errcode, code) => {
  const error = Object.assign(new Error('failed'), { code: 'ERR_SQLITE_ERROR', errcode });
  expect(nameSqliteError(error)).toMatchObject({ code });
});
