import type { ConformanceArea } from '../../conformance-check.ts';
import { kubectlCommandChecks } from './commands.ts';
import { kubectlWorkloadChecks } from './workloads.ts';

export const cli: ConformanceArea = {
  name: 'sig-cli',
  checks: [...kubectlCommandChecks, ...kubectlWorkloadChecks],
  leftOut: [],
};
