// Registers the test groups in the order of the brief's steps.
// @seed 775613513

import { testConnections } from './groups/connections.ts';
import { testKubeProxy } from './groups/kube-proxy.ts';
import { testLeastConnection } from './groups/least-connection.ts';
import { testRoundRobin } from './groups/round-robin.ts';

testRoundRobin();
testConnections();
testLeastConnection();
testKubeProxy();
