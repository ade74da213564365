import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from '../../../grader/index.ts';
import { HelmError } from './helm-error.ts';

const supplied = join(courseRoot, 'cluster', 'charts');

/** The charts that the course has. */
export function listCharts(): string[] {
  const entries = readdirSync(supplied, { withFileTypes: true });
  return entries.flatMap((entry) => (entry.isDirectory() ? [entry.name] : [])).sort();
}

/** The folder of a chart: one of the caller's, or one of the course's by its name. Throws HelmError. */
export function findChart(chart: string): string {
  if (existsSync(chart)) return chart;
  const names = listCharts();
  if (names.includes(chart)) return join(supplied, chart);
  throw new HelmError(
    `${chart} is neither a directory nor one of the course's charts.`,
    `Pass a chart directory, or one of the course's charts: ${names.join(', ')}.`,
  );
}
