// The groups of the suite, in the order of the brief. Each file holds those of one part.
// @seed 126840370
import { testBeforeItStarts } from './groups/before-it-starts.ts';
import { testNextStatus } from './groups/next-status.ts';
import { testPhase } from './groups/phase.ts';
import { testReady } from './groups/ready.ts';
import { testSidecars } from './groups/sidecars.ts';
import { testWhenItEnds } from './groups/when-it-ends.ts';

testPhase();
testWhenItEnds();
testBeforeItStarts();
testSidecars();
testReady();
testNextStatus();
