import * as fc from 'fast-check';
import { expect } from 'vitest';
import { seed, setSeed } from '../tools/suite-tools.ts';

// Seeds the suites under plain vitest too, so that every run has the same result. `runPlainVitest`
// can choose each exercise's seed.
const seeds: Record<string, number> = JSON.parse(process.env.COURSE_SEEDS ?? '{}');
const exercise = expect.getState().testPath!.split('/').slice(-3, -1).join('/');
setSeed(seeds[exercise] ?? 1);
fc.configureGlobal({ seed: seed() });
