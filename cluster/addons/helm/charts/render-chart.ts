import { isObject, type JsonObject, type ReleaseObject } from 'course/kit';
import { HelmError } from '../helm-error.ts';
import { type NamedTemplates, parseTemplate } from '../templates/parse-template.ts';
import { TemplateRenderer } from '../templates/render-template.ts';
import { parseYamlDocuments, requireExactIntegers } from '../yaml/yaml.ts';
import type { LoadedChart } from './loaded-chart.ts';

/** The built-in objects that templates read as `.Release` and `.Capabilities`. */
export interface BuiltinObjects {
  readonly Release: JsonObject;
  readonly Capabilities: JsonObject;
}

export interface RenderedChart {
  readonly objects: readonly RenderedObject[];
  /** The rendered NOTES.txt, which is shown to the user. */
  readonly notes: string;
}

/** A Kubernetes object and the path of the template that produced it. */
export interface RenderedObject {
  readonly source: string;
  readonly object: ReleaseObject;
}

/** Renders the templates of a chart and its subcharts. Throws HelmError. */
export function renderChart(
  chart: LoadedChart,
  values: JsonObject,
  builtins: BuiltinObjects,
): RenderedChart {
  const charts = flattenCharts(chart, values, chart.name);
  // A chart's named templates override those of its subcharts.
  const definitions = new Map(charts.toReversed().flatMap((scoped) => [...parseTemplates(scoped)]));
  const renderer = new TemplateRenderer(definitions);
  const render = (scoped: ScopedChart, name: string) =>
    renderer.render(`${scoped.path}/${name}`, {
      ...builtins,
      Values: scoped.values,
      Chart: capitalizeKeys(scoped.chart.metadata),
      Template: { Name: `${scoped.path}/${name}`, BasePath: `${scoped.path}/templates` },
    });
  const objects = charts.flatMap((scoped) =>
    [...scoped.chart.templates.keys()]
      .filter((name) => /\.ya?ml$/.test(name) && !/\/_[^/]*$/.test(name))
      .flatMap((name) => parseObjects(`${scoped.path}/${name}`, render(scoped, name))),
  );
  const hasNotes = chart.templates.has('templates/NOTES.txt');
  return { objects, notes: hasNotes ? render(charts[0]!, 'templates/NOTES.txt').trim() : '' };
}

/** A chart or subchart, with its own values and its path in the chart tree. */
interface ScopedChart {
  readonly chart: LoadedChart;
  readonly values: JsonObject;
  /** For example, `shop/charts/db`. */
  readonly path: string;
}

/** Lists the chart, then its subcharts, skipping those disabled by a `condition` in Chart.yaml. */
function flattenCharts(chart: LoadedChart, values: JsonObject, path: string): ScopedChart[] {
  const dependencies = Array.isArray(chart.metadata.dependencies)
    ? chart.metadata.dependencies
    : [];
  const isEnabled = (name: string) => {
    const condition: unknown = dependencies.find((entry) => entry.name === name)?.condition;
    if (typeof condition !== 'string') return true;
    const keys = condition.split('.');
    const getField = (parent: unknown, key: string) => (isObject(parent) ? parent[key] : undefined);
    return keys.reduce<unknown>(getField, values) !== false;
  };
  const subcharts = chart.subcharts.filter(({ name }) => isEnabled(name));
  const valuesOf = (name: string) => (isObject(values[name]) ? values[name] : {});
  return [
    { chart, values, path },
    ...subcharts.flatMap((entry) =>
      flattenCharts(entry, valuesOf(entry.name), `${path}/charts/${entry.name}`),
    ),
  ];
}

function parseTemplates({ chart, path }: ScopedChart): NamedTemplates {
  const files = [...chart.templates];
  return new Map(files.flatMap(([name, text]) => [...parseTemplate(`${path}/${name}`, text)]));
}

/** Capitalizes the keys, because templates read `appVersion` as `.Chart.AppVersion`. */
function capitalizeKeys(metadata: JsonObject): JsonObject {
  const capitalize = (name: string) => name.charAt(0).toUpperCase() + name.slice(1);
  const stringifyNumber = (value: unknown) => (typeof value === 'number' ? String(value) : value);
  const fields = Object.entries(metadata);
  return Object.fromEntries(
    fields.map(([name, value]) => [capitalize(name), stringifyNumber(value)]),
  );
}

function parseObjects(source: string, text: string): RenderedObject[] {
  const fix = 'The template rendered this line from the values. Fix the template or the values.';
  const documents = parseYamlDocuments(`${source} (filled)`, text, fix);
  requireExactIntegers(source, text);
  return documents.map((object) => {
    const { apiVersion, kind, metadata } = isObject(object) ? object : {};
    const name = isObject(metadata) ? metadata.name : undefined;
    const requiredFields = Object.entries({ apiVersion, kind, 'metadata.name': name });
    const missing = requiredFields.find(([, value]) => typeof value !== 'string');
    if (!missing) return { source, object: object as unknown as ReleaseObject };
    throw new HelmError(
      `${source} renders an invalid Kubernetes object: its ${missing[0]} is missing or isn't a string.`,
      'Every object needs apiVersion, kind and metadata.name.',
    );
  });
}
