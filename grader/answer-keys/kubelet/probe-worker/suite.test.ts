// Registers the test groups in the order of the brief.
// @seed 817958518

import { testContainerLifecycle } from './groups/container-lifecycle.ts';
import { testOnHold } from './groups/on-hold.ts';
import { testStartedAndReady } from './groups/started-and-ready.ts';
import { testThresholds } from './groups/thresholds.ts';
import { testWhenToProbe } from './groups/when-to-probe.ts';

testThresholds();
testWhenToProbe();
testContainerLifecycle();
testOnHold();
testStartedAndReady();
