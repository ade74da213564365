// @seed 856200559
import { describe } from 'vitest';
import { randomClusterTests } from './groups/any-cluster.ts';
import { clusterIpTests } from './groups/cluster-ips.ts';
import { headlessServiceTests } from './groups/headless-services.ts';
import { namedPortTests } from './groups/named-ports.ts';
import { aliasAndPodNameTests } from './groups/other-names.ts';
import { shortNameTests } from './groups/short-names.ts';

describe('Cluster IPs', clusterIpTests);
describe('Headless Services', headlessServiceTests);
describe('Ports', namedPortTests);
describe('Aliases and Pod names', () => {
  aliasAndPodNameTests();
  randomClusterTests();
});
describe('Short names', shortNameTests);
