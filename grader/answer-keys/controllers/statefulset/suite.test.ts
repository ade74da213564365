// The groups in the order of the brief. Each file's are in a function: what is imported for its effect alone is left out of a bundle.
// @seed 828845233

import { testCreating } from './groups/creating.ts';
import { testNewTemplate } from './groups/new-template.ts';
import { testOneOrdinal, testOrdinals } from './groups/ordinals.ts';
import { testScalingDown } from './groups/scaling-down.ts';

testOrdinals();
testOneOrdinal();
testCreating();
testScalingDown();
testNewTemplate();
