import type { ResultRecord } from '../verdict/record.ts';

/** Serializes records as `course/results/v1` JSON, on a single line unless `indent` is set. */
export function formatResultsJson(results: readonly ResultRecord[], indent?: number): string {
  return `${JSON.stringify({ format: 'course/results/v1', results }, null, indent)}\n`;
}
