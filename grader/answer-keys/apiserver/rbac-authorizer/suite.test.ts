// @seed 1141796168
import { describe } from 'vitest';
import { testBindings } from './groups/bindings.ts';
import { testNamespaces } from './groups/namespaces.ts';
import { testRandomRequests } from './groups/random-requests.ts';
import { testReasons } from './groups/reasons.ts';
import { testResources } from './groups/resources.ts';
import { testServiceAccounts } from './groups/service-accounts.ts';
import { testSubjects } from './groups/subjects.ts';

describe('Resources', testResources);
describe('Subjects', testSubjects);
describe('Bindings', () => {
  testBindings();
  testReasons();
});
describe('Namespaces', () => {
  testNamespaces();
  testServiceAccounts();
  testRandomRequests();
});
