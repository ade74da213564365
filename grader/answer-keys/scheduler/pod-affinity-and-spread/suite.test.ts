// @seed 183070303
import { describe } from 'vitest';
import { testAffinity } from './groups/affinity.ts';
import { testAntiAffinity } from './groups/anti-affinity.ts';
import { testAntiAffinityOfOthers } from './groups/anti-affinity-of-others.ts';
import { testFirstPod } from './groups/first-pod.ts';
import { testSpreadCounting } from './groups/spread-counting.ts';
import { testSpreading } from './groups/spreading.ts';

describe('Affinity', testAffinity);
describe('The first Pod', testFirstPod);
describe('Anti-affinity', testAntiAffinity);
describe('Anti-affinity of others', testAntiAffinityOfOthers);
describe('Spreading', testSpreading);
describe('What to count', testSpreadCounting);
