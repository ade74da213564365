// The groups run in the order of the brief, with one file per section.
// @seed 716384746
import { testContainers } from './groups/containers.ts';
import { testInitContainers } from './groups/init-containers.ts';
import { testKilling } from './groups/killing.ts';
import { testSandbox } from './groups/sandbox.ts';
import { testSidecars } from './groups/sidecars.ts';

testContainers();
testKilling();
testSandbox();
testInitContainers();
testSidecars();
