import type { ConformanceArea } from '../../conformance-check.ts';
import { limitRangeChecks } from './limit-ranges.ts';
import { predicateChecks } from './predicates.ts';
import { preemptionChecks } from './preemption.ts';

export const scheduling: ConformanceArea = {
  name: 'sig-scheduling',
  checks: [...limitRangeChecks, ...predicateChecks, ...preemptionChecks],
  leftOut: [],
};
