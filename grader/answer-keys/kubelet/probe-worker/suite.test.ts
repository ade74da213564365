// Registers the test groups in the order of the brief.
// @seed 817958518
import { testThresholds } from './groups/in-a-row.ts';
import { testContainerLifecycle } from './groups/life.ts';
import { testOnHold } from './groups/on-hold.ts';
import { testStartedAndReady } from './groups/started-and-ready.ts';
import { whenToAskGroup } from './groups/when-to-ask.ts';

testThresholds();
whenToAskGroup();
testContainerLifecycle();
testOnHold();
testStartedAndReady();
