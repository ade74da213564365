// Registers the test groups in the order of the brief. The tests send simulated packets through the
// rules instead of comparing their text.
// @seed 1832591373

import { testDestinations } from './groups/destinations.ts';
import { testEndpoints } from './groups/endpoints.ts';
import { testLoadBalancing } from './groups/load-balancing.ts';
import { testRandomClusters } from './groups/random-clusters.ts';
import { testWholeNode } from './groups/whole-node.ts';

testEndpoints();
testLoadBalancing();
testDestinations();
testWholeNode();
testRandomClusters();
