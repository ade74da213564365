// @seed 595602749
import { describe } from 'vitest';
import { testHosts } from './groups/hosts.ts';
import { testOwnIngresses } from './groups/own-ingresses.ts';
import { testPaths } from './groups/paths.ts';
import { testRandomClusters } from './groups/random-clusters.ts';
import { testRouting } from './groups/route.ts';
import { testRulePrecedence } from './groups/rule-precedence.ts';
import { testServices } from './groups/services.ts';

describe('Hosts', testHosts);
describe('Paths', testPaths);
describe('The most specific rule', testRulePrecedence);
describe('Your Ingresses', testOwnIngresses);
describe('Routing a request', () => {
  testRouting();
  testServices();
  testRandomClusters();
});
