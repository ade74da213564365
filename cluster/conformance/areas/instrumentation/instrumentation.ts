import type { ConformanceArea } from '../../conformance-check.ts';
import { eventChecks } from './events.ts';

export const instrumentation: ConformanceArea = {
  name: 'sig-instrumentation',
  checks: eventChecks,
  leftOut: [],
};
