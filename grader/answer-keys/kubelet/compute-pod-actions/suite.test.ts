// The groups of the suite, in the order of the brief. Each file holds those of one part.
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
