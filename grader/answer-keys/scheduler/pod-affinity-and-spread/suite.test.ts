// @seed 183070303
import { describe } from 'vitest';
import { checkAffinity } from './groups/affinity.ts';
import { checkAntiAffinity } from './groups/anti-affinity.ts';
import { checkAntiAffinityOfOthers } from './groups/anti-affinity-of-others.ts';
import { checkFirstPod } from './groups/first-pod.ts';
import { checkSpreading } from './groups/spreading.ts';
import { checkWhatCounts } from './groups/what-counts.ts';

describe('Affinity', checkAffinity);
describe('The first Pod', checkFirstPod);
describe('Anti-affinity', checkAntiAffinity);
describe('Anti-affinity of others', checkAntiAffinityOfOthers);
describe('Spreading', checkSpreading);
describe('What to count', checkWhatCounts);
