import type { ConformanceArea } from '../../conformance-check.ts';
import { commandChecks } from './commands.ts';
import { workloadChecks } from './workloads.ts';

export const cli: ConformanceArea = {
  name: 'sig-cli',
  checks: [...commandChecks, ...workloadChecks],
  leftOut: [],
};
