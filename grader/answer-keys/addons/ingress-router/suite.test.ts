// @seed 595602749
import { describe } from 'vitest';
import { checkAnyCluster } from './groups/any-cluster.ts';
import { checkHosts } from './groups/hosts.ts';
import { checkOwnIngresses } from './groups/own-ingresses.ts';
import { checkPaths } from './groups/paths.ts';
import { checkRoute } from './groups/route.ts';
import { checkSpecificRule } from './groups/specific-rule.ts';

describe('Hosts', checkHosts);
describe('Paths', checkPaths);
describe('The most specific rule', checkSpecificRule);
describe('Your Ingresses', checkOwnIngresses);
describe('Routing a request', () => {
  checkRoute();
  checkAnyCluster();
});
