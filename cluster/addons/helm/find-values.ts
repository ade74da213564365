import type { Chart, JsonObject } from 'course/kit';
import type { HelmResponses } from '../../kubernetes/components/helm/request.ts';
import type { LoadedChart } from './charts/loaded-chart.ts';
import { readYamlMap } from './charts/read-chart.ts';
import type { ClusterApi } from './cluster/cluster-api.ts';
import { HelmError } from './helm-error.ts';

/** The user's values. */
export interface GivenValues {
  /** YAML files. Later ones lie over earlier ones. */
  readonly files: readonly string[];
  /** The texts of `--set` and `--set-string`. They lie over the files. */
  readonly settings: readonly { readonly text: string; readonly asText: boolean }[];
}

/** Asks the exercise's part for the values of a chart. `last` are the user's values of the last time: without new ones, they count again. */
export async function findValues(
  api: ClusterApi,
  chart: LoadedChart,
  { files, settings }: GivenValues,
  last: JsonObject = {},
): Promise<Extract<HelmResponses['values'], { all: unknown }>> {
  const tables = files.map(readValues);
  const isNew =
    tables.some((table) => Object.keys(table).length > 0) || settings.some(({ text }) => text);
  const values = await api.callExercise({
    about: 'values',
    chart: plainChart(chart),
    settings,
    files: isNew ? tables : [last],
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

function plainChart({ name, values, subcharts }: LoadedChart): Chart {
  return { name, values, subcharts: subcharts.map(plainChart) };
}
