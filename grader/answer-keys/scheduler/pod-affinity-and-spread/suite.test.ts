// @seed 183070303
import { describe } from 'vitest';
import { testAffinity } from './groups/affinity.ts';
import { testAntiAffinity } from './groups/anti-affinity.ts';
import { testAntiAffinityOfOthers } from './groups/anti-affinity-of-others.ts';
import { testFirstPod } from './groups/first-pod.ts';
import { checkSpreading } from './groups/spreading.ts';
import { checkWhatCounts } from './groups/what-counts.ts';

describe('Affinity', testAffinity);
describe('The first Pod', testFirstPod);
describe('Anti-affinity', testAntiAffinity);
describe('Anti-affinity of others', testAntiAffinityOfOthers);
describe('Spreading', checkSpreading);
describe('What to count', checkWhatCounts);
