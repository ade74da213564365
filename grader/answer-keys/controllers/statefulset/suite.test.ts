// The groups run in the order of the brief. Each file exports a function, because the bundler drops
// side-effect-only imports.
// @seed 828845233

import { testCreating } from './groups/creating.ts';
import { testNeedOf, testOrdinals } from './groups/ordinals.ts';
import { testRollingUpdates } from './groups/rolling-updates.ts';
import { testScalingDown } from './groups/scaling-down.ts';

testOrdinals();
testNeedOf();
testCreating();
testScalingDown();
testRollingUpdates();
