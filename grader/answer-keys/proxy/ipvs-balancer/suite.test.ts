// Registers the test groups in the order of the exercise's steps. `@seed` pins the random input, so
// that editing a test can't change anyone's points.
// @seed 775613513

import { testConnections } from './groups/connections.ts';
import { testKubeProxy } from './groups/kube-proxy.ts';
import { testLeastConnection } from './groups/least-connection.ts';
import { testRoundRobin } from './groups/round-robin.ts';

testRoundRobin();
testConnections();
testLeastConnection();
testKubeProxy();
