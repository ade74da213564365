// @seed 915158929
import { describe } from 'vitest';
import { readAnyRequest } from './groups/any-request.ts';
import { readPathNames } from './groups/names.ts';
import { findPaths } from './groups/paths.ts';
import { readRequests } from './groups/requests.ts';
import { findRows } from './groups/rows.ts';
import { findVerbs } from './groups/verbs.ts';

describe('Names', readPathNames);
describe('Verbs', findVerbs);
describe('Requests', () => {
  readRequests();
  readAnyRequest();
});
describe('From a request to a row', findRows);
describe('From a word to a path', findPaths);
