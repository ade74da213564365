// The groups in the order of the brief. No text is compared: packets are sent through the rules.
// @seed 1832591373

import { testAnyCluster } from './groups/any-cluster.ts';
import { testDestinations } from './groups/destinations.ts';
import { testEndpoints } from './groups/endpoints.ts';
import { testWholeNode } from './groups/whole-node.ts';

testEndpoints();
testDestinations();
testWholeNode();
testAnyCluster();
