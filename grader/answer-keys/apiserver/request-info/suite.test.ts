// @seed 915158929
import { describe } from 'vitest';
import { testNames } from './groups/names.ts';
import { testPathLookup } from './groups/paths.ts';
import { testRandomRequests } from './groups/random-requests.ts';
import { testParseRequestInfo } from './groups/requests.ts';
import { testRowLookup } from './groups/rows.ts';
import { testVerbs } from './groups/verbs.ts';

describe('Names', testNames);
describe('Verbs', testVerbs);
describe('Requests', () => {
  testParseRequestInfo();
  testRandomRequests();
});
describe('From a request to a row', testRowLookup);
describe('From a word to a path', testPathLookup);
