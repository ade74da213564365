import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { isObject, type JsonObject } from 'course/kit';
import { HelmError } from '../helm-error.ts';
import { parseYamlDocuments } from '../yaml/yaml.ts';
import type { LoadedChart } from './loaded-chart.ts';

/** Reads a chart from a directory. Throws HelmError if the chart is incomplete. */
export function readChart(folder: string): LoadedChart {
  const file = join(folder, 'Chart.yaml');
  if (!existsSync(file))
    throw new HelmError(
      `${folder} isn't a chart because it has no Chart.yaml.`,
      'Pass the directory that contains Chart.yaml.',
    );
  const metadata = readYamlMap(file);
  const { name, version } = metadata;
  const examples = { apiVersion: 'v2', name: 'my-shop', version: '1.0.0' };
  for (const [field, example] of Object.entries(examples)) {
    if ((metadata[field] ?? null) === null || isObject(metadata[field]))
      throw new HelmError(`${file} has no ${field}.`, `Add a line: ${field}: ${example}`);
  }
  const valuesFile = join(folder, 'values.yaml');
  const chart = {
    name: String(name),
    version: String(version),
    metadata,
    values: existsSync(valuesFile) ? readYamlMap(valuesFile) : {},
    templates: readTemplates(folder),
    subcharts: readSubcharts(join(folder, 'charts')),
  };
  validateDependencies(file, chart);
  return chart;
}

/** Reads a YAML file that contains a single map, such as `values.yaml`. */
export function readYamlMap(file: string): JsonObject {
  const documents = parseYamlDocuments(file, readFileSync(file, 'utf8'));
  const [map = {}] = documents;
  if (documents.length < 2 && isObject(map)) return map;
  throw new HelmError(`${file} isn't a YAML map.`, 'It should contain lines such as "color: red".');
}

function readTemplates(chartDir: string): Map<string, string> {
  const folder = join(chartDir, 'templates');
  if (!existsSync(folder)) return new Map();
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.startsWith('.'))
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
  const toChartPath = (file: string) => relative(chartDir, file).split(sep).join('/');
  return new Map(files.map((file) => [toChartPath(file), readFileSync(file, 'utf8')]));
}

function readSubcharts(folder: string): LoadedChart[] {
  if (!existsSync(folder)) return [];
  const entries = readdirSync(folder, { withFileTypes: true });
  const archive = entries.find(({ name }) => name.endsWith('.tgz'));
  if (archive)
    throw new HelmError(
      `${join(folder, archive.name)} is an archive, but the course only reads directories.`,
      `Unpack it with \`tar xzf ${archive.name}\`, then delete the archive.`,
    );
  return entries
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => readChart(join(folder, name)))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Like Helm, rejects a chart whose dependencies are missing from `charts/`. */
function validateDependencies(file: string, { metadata, subcharts }: LoadedChart): void {
  const dependencies = Array.isArray(metadata.dependencies) ? metadata.dependencies : [];
  const missing = dependencies.find(({ name }) => !subcharts.some((chart) => chart.name === name));
  if (missing)
    throw new HelmError(
      `${file} depends on the chart "${missing.name}", which isn't in ${basename(join(file, '..'))}/charts.`,
      'Put its directory there, or run `helm dependency update` and unpack the archive.',
    );
}
