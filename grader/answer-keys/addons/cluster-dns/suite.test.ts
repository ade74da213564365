// @seed 856200559
import { describe } from 'vitest';
import { testAliasesAndPodNames } from './groups/aliases-and-pod-names.ts';
import { testClusterIps } from './groups/cluster-ips.ts';
import { testHeadlessServices } from './groups/headless-services.ts';
import { testNamedPorts } from './groups/named-ports.ts';
import { testRandomClusters } from './groups/random-clusters.ts';
import { testShortNames } from './groups/short-names.ts';

describe('Cluster IPs', testClusterIps);
describe('Headless Services', testHeadlessServices);
describe('Ports', testNamedPorts);
describe('Aliases and Pod names', () => {
  testAliasesAndPodNames();
  testRandomClusters();
});
describe('Short names', testShortNames);
