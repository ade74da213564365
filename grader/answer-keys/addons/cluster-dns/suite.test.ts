// @seed 856200559
import { describe } from 'vitest';
import { anyCluster } from './groups/any-cluster.ts';
import { clusterIps } from './groups/cluster-ips.ts';
import { headlessServices } from './groups/headless-services.ts';
import { namedPorts } from './groups/named-ports.ts';
import { otherNames } from './groups/other-names.ts';
import { shortNames } from './groups/short-names.ts';

describe('Cluster IPs', clusterIps);
describe('Headless Services', headlessServices);
describe('Ports', namedPorts);
describe('Aliases and Pod names', () => {
  otherNames();
  anyCluster();
});
describe('Short names', shortNames);
