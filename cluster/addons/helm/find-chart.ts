import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from '../../../grader/index.ts';
import { HelmError } from './helm-error.ts';

const bundledChartsDir = join(courseRoot, 'cluster', 'charts');

/** Lists the charts that ship with the course. */
export function listCharts(): string[] {
  const entries = readdirSync(bundledChartsDir, { withFileTypes: true });
  return entries.flatMap((entry) => (entry.isDirectory() ? [entry.name] : [])).sort();
}

/** Resolves a path or the name of a bundled chart to the chart's directory. Throws HelmError. */
export function findChart(chart: string): string {
  if (existsSync(chart)) return chart;
  const names = listCharts();
  if (names.includes(chart)) return join(bundledChartsDir, chart);
  throw new HelmError(
    `${chart} is neither a directory nor one of the course's charts.`,
    `Pass a chart directory, or one of the course's charts: ${names.join(', ')}.`,
  );
}
