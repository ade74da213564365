import { type InstallResult, installChart, type ObjectOutcome } from '../../../cluster/index.ts';
import { printData, printText } from '../../terminal.ts';
import { type ClusterOptions, requireCluster } from './current-cluster.ts';
import { rethrowChartError } from './rethrow-chart-error.ts';

interface InstallOptions extends ClusterOptions {
  readonly name?: string;
  readonly namespace: string;
  readonly values?: readonly string[];
  readonly set?: readonly string[];
  readonly setString?: readonly string[];
  readonly resetValues?: boolean;
  readonly dryRun?: boolean;
}

/** Installs a chart, like `helm upgrade --install`. */
export async function install(chart: string, options: InstallOptions): Promise<void> {
  const { name, namespace, values = [], set = [], setString = [] } = options;
  const { resetValues = false, dryRun = false } = options;
  const cluster = await requireCluster(options);
  const settings = [
    ...set.map((text) => ({ text, asText: false })),
    ...setString.map((text) => ({ text, asText: true })),
  ];
  const request = { chart, namespace, files: values, settings, resetValues, dryRun };
  const installed = await installChart(cluster, { ...request, ...(name && { name }) }).catch(
    rethrowChartError,
  );
  if (dryRun) printData(installed.manifest);
  else printText(formatInstallResult(installed));
}

/** Formats the result of an install or upgrade. */
export function formatInstallResult({ name, revision, outcomes, notes }: InstallResult): string {
  const action = revision === 1 ? 'installed' : `upgraded to revision ${revision}`;
  const parts = [`The release "${name}" was ${action}.`, formatObjectOutcomes(outcomes), notes];
  return `${parts.filter(Boolean).join('\n\n')}\n`;
}

/** Formats what happened to each object, one per line. */
export function formatObjectOutcomes(outcomes: readonly ObjectOutcome[]): string {
  return outcomes
    .map(({ action, kind, name }) => `  ${action.padEnd(9)}  ${kind} ${name}`)
    .join('\n');
}
