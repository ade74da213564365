import type { Chart, JsonObject } from 'course/kit';
import type { HelmResponses } from '../../kubernetes/components/helm/request.ts';
import type { LoadedChart } from './charts/loaded-chart.ts';
import { readYamlMap } from './charts/read-chart.ts';
import type { ClusterApi } from './cluster/cluster-api.ts';
import { HelmError } from './helm-error.ts';

/** The values that the user passed on the command line. */
export interface UserValues {
  /** YAML files. Later ones override earlier ones. */
  readonly files: readonly string[];
  /** The `--set` and `--set-string` arguments, which override the files. */
  readonly settings: readonly { readonly text: string; readonly asText: boolean }[];
}

/**
 * Merges a chart's values by calling the Helm exercise's code in the cluster. `previous` holds the
 * user's values from the last release, which are reused if there are no new ones.
 */
export async function resolveValues(
  api: ClusterApi,
  chart: LoadedChart,
  { files, settings }: UserValues,
  previous: JsonObject = {},
): Promise<Extract<HelmResponses['values'], { all: unknown }>> {
  const fileValues = files.map(readValues);
  const hasNewValues =
    fileValues.some((table) => Object.keys(table).length > 0) || settings.some(({ text }) => text);
  const values = await api.callExercise({
    about: 'values',
    chart: toPlainChart(chart),
    settings,
    files: hasNewValues ? fileValues : [previous],
  });
  if (!('refused' in values)) return values;
  throw new HelmError(`${values.refused}.`, 'For example: --set image.tag=2,hosts={a,b}');
}

function readValues(file: string): JsonObject {
  try {
    return readYamlMap(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    throw new HelmError(`Can't read ${file}.`, 'Pass a YAML file to --values.');
  }
}

function toPlainChart({ name, values, subcharts }: LoadedChart): Chart {
  return { name, values, subcharts: subcharts.map(toPlainChart) };
}
