import fc from 'fast-check';
import { seed } from '../tools/suite-tools.ts';

// Seeds fast-check under plain vitest too, so that every run has the same result.
fc.configureGlobal({ seed: seed() });
