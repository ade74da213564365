// Registers the test groups in the order of the brief.
// @seed 126840370
import { testInitContainers } from './groups/init-containers.ts';
import { testNextStatus } from './groups/next-status.ts';
import { testPhase } from './groups/phase.ts';
import { testReady } from './groups/ready.ts';
import { testSidecars } from './groups/sidecars.ts';
import { testStoppedContainers } from './groups/stopped-containers.ts';

testPhase();
testStoppedContainers();
testInitContainers();
testSidecars();
testReady();
testNextStatus();
