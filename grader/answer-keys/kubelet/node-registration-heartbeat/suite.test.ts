// The groups run in the order of the brief, with one file per group.
// @seed 1556839915
import { testConditions } from './groups/conditions.ts';
import { testDetectingChanges } from './groups/detecting-changes.ts';
import { testLease } from './groups/lease.ts';
import { testPressure } from './groups/pressure.ts';
import { testRegistering } from './groups/registering.ts';
import { testReporting } from './groups/reporting.ts';

testConditions();
testPressure();
testDetectingChanges();
testRegistering();
testReporting();
testLease();
