// @seed 856200559
import { describe } from 'vitest';
import { aliasAndPodNameTests } from './groups/aliases-and-pod-names.ts';
import { clusterIpTests } from './groups/cluster-ips.ts';
import { headlessServiceTests } from './groups/headless-services.ts';
import { namedPortTests } from './groups/named-ports.ts';
import { randomClusterTests } from './groups/random-clusters.ts';
import { shortNameTests } from './groups/short-names.ts';

describe('Cluster IPs', clusterIpTests);
describe('Headless Services', headlessServiceTests);
describe('Ports', namedPortTests);
describe('Aliases and Pod names', () => {
  aliasAndPodNameTests();
  randomClusterTests();
});
describe('Short names', shortNameTests);
