// @seed 915158929
import { describe } from 'vitest';
import { readAnyRequest } from './groups/any-request.ts';
import { readPathNames } from './groups/names.ts';
import { findPaths } from './groups/paths.ts';
import { testParseRequestInfo } from './groups/requests.ts';
import { testRowLookup } from './groups/rows.ts';
import { testVerbs } from './groups/verbs.ts';

describe('Names', readPathNames);
describe('Verbs', testVerbs);
describe('Requests', () => {
  testParseRequestInfo();
  readAnyRequest();
});
describe('From a request to a row', testRowLookup);
describe('From a word to a path', findPaths);
