import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { isObject, type JsonObject } from 'course/kit';
import { HelmError } from '../helm-error.ts';
import { readYaml } from '../yaml/yaml.ts';
import type { LoadedChart } from './loaded-chart.ts';

/** Reads the folder of a chart. Throws HelmError for one that is not complete. */
export function readChart(folder: string): LoadedChart {
  const file = join(folder, 'Chart.yaml');
  if (!existsSync(file))
    throw new HelmError(
      `${folder} isn't a chart because it has no Chart.yaml.`,
      'Pass the directory that contains Chart.yaml.',
    );
  const metadata = readTable(file);
  const { name, version } = metadata;
  const examples = { apiVersion: 'v2', name: 'my-shop', version: '1.0.0' };
  for (const [field, example] of Object.entries(examples))
    if ((metadata[field] ?? null) === null || isObject(metadata[field]))
      throw new HelmError(`${file} has no ${field}.`, `Add a line: ${field}: ${example}`);
  const values = join(folder, 'values.yaml');
  const chart = {
    name: String(name),
    version: String(version),
    metadata,
    values: existsSync(values) ? readTable(values) : {},
    templates: readTemplates(folder),
    subcharts: readSubcharts(join(folder, 'charts')),
  };
  checkDependencies(file, chart);
  return chart;
}

/** Reads a YAML file with one table in it, such as `values.yaml`. */
export function readTable(file: string): JsonObject {
  const documents = readYaml(file, readFileSync(file, 'utf8'));
  const [table = {}] = documents;
  if (documents.length < 2 && isObject(table)) return table;
  throw new HelmError(`${file} isn't a YAML map.`, 'It should contain lines such as "color: red".');
}

function readTemplates(chart: string): Map<string, string> {
  const folder = join(chart, 'templates');
  if (!existsSync(folder)) return new Map();
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.startsWith('.'))
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
  const nameOf = (file: string) => relative(chart, file).split(sep).join('/');
  return new Map(files.map((file) => [nameOf(file), readFileSync(file, 'utf8')]));
}

function readSubcharts(folder: string): LoadedChart[] {
  if (!existsSync(folder)) return [];
  const entries = readdirSync(folder, { withFileTypes: true });
  const packed = entries.find(({ name }) => name.endsWith('.tgz'));
  if (packed)
    throw new HelmError(
      `${join(folder, packed.name)} is an archive, but the course only reads directories.`,
      `Unpack it with \`tar xzf ${packed.name}\`, then delete the archive.`,
    );
  return entries
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => readChart(join(folder, name)))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Helm refuses a chart that needs others and does not have them. */
function checkDependencies(file: string, { metadata, subcharts }: LoadedChart): void {
  const needed = Array.isArray(metadata.dependencies) ? metadata.dependencies : [];
  const missing = needed.find(({ name }) => !subcharts.some((chart) => chart.name === name));
  if (missing)
    throw new HelmError(
      `${file} depends on the chart "${missing.name}", which isn't in ${basename(join(file, '..'))}/charts.`,
      'Put its directory there, or run `helm dependency update` and unpack the archive.',
    );
}
