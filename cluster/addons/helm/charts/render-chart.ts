import { isObject, type JsonObject, type ReleaseObject } from 'course/kit';
import { HelmError } from '../helm-error.ts';
import { type Definitions, readTemplate } from '../templates/read-template.ts';
import { TemplateRenderer } from '../templates/render-template.ts';
import { readYaml } from '../yaml/yaml.ts';
import type { LoadedChart } from './loaded-chart.ts';

/** What templates find in `.Release` and `.Capabilities`. */
export interface RenderFacts {
  readonly Release: JsonObject;
  readonly Capabilities: JsonObject;
}

/** A chart whose templates are filled. */
export interface RenderedChart {
  readonly objects: readonly RenderedObject[];
  /** NOTES.txt, for people. */
  readonly notes: string;
}

/** An object, and the template from which it is. */
export interface RenderedObject {
  readonly source: string;
  readonly object: ReleaseObject;
}

/** Fills the templates of a chart and its subcharts. Throws HelmError. */
export function renderChart(
  chart: LoadedChart,
  values: JsonObject,
  facts: RenderFacts,
): RenderedChart {
  const parts = listParts(chart, values, chart.name);
  // What a chart defines replaces what its subcharts define under the same name.
  const definitions = new Map(parts.toReversed().flatMap((part) => [...readTemplates(part)]));
  const renderer = new TemplateRenderer(definitions);
  const fill = (part: ChartPart, name: string) =>
    renderer.render(`${part.path}/${name}`, {
      ...facts,
      Values: part.values,
      Chart: capitalize(part.chart.metadata),
      Template: { Name: `${part.path}/${name}`, BasePath: `${part.path}/templates` },
    });
  const objects = parts.flatMap((part) =>
    [...part.chart.templates.keys()]
      .filter((name) => /\.ya?ml$/.test(name) && !/\/_[^/]*$/.test(name))
      .flatMap((name) => readObjects(`${part.path}/${name}`, fill(part, name))),
  );
  const hasNotes = chart.templates.has('templates/NOTES.txt');
  return { objects, notes: hasNotes ? fill(parts[0]!, 'templates/NOTES.txt').trim() : '' };
}

/** A chart at its place among the others. */
interface ChartPart {
  readonly chart: LoadedChart;
  readonly values: JsonObject;
  /** `shop/charts/db` */
  readonly path: string;
}

/** The chart, then its subcharts, without those that a `condition` in Chart.yaml switches off. */
function listParts(chart: LoadedChart, values: JsonObject, path: string): ChartPart[] {
  const needed = Array.isArray(chart.metadata.dependencies) ? chart.metadata.dependencies : [];
  const isOn = (name: string) => {
    const condition: unknown = needed.find((each) => each.name === name)?.condition;
    if (typeof condition !== 'string') return true;
    const steps = condition.split('.');
    const find = (place: unknown, step: string) => (isObject(place) ? place[step] : undefined);
    return steps.reduce<unknown>(find, values) !== false;
  };
  const subcharts = chart.subcharts.filter(({ name }) => isOn(name));
  const valuesOf = (name: string) => (isObject(values[name]) ? values[name] : {});
  return [
    { chart, values, path },
    ...subcharts.flatMap((each) =>
      listParts(each, valuesOf(each.name), `${path}/charts/${each.name}`),
    ),
  ];
}

function readTemplates({ chart, path }: ChartPart): Definitions {
  const files = [...chart.templates];
  return new Map(files.flatMap(([name, text]) => [...readTemplate(`${path}/${name}`, text)]));
}

/** `appVersion` is `.Chart.AppVersion` in templates. */
function capitalize(metadata: JsonObject): JsonObject {
  const nameOf = (name: string) => name.charAt(0).toUpperCase() + name.slice(1);
  const textOf = (value: unknown) => (typeof value === 'number' ? String(value) : value);
  const fields = Object.entries(metadata);
  return Object.fromEntries(fields.map(([name, value]) => [nameOf(name), textOf(value)]));
}

function readObjects(source: string, text: string): RenderedObject[] {
  const fix = 'The template rendered this line from the values. Fix the template or the values.';
  return readYaml(`${source} (filled)`, text, fix).map((object) => {
    const { apiVersion, kind, metadata } = isObject(object) ? object : {};
    const name = isObject(metadata) ? metadata.name : undefined;
    const needed = Object.entries({ apiVersion, kind, 'metadata.name': name });
    const missing = needed.find(([, value]) => typeof value !== 'string');
    if (!missing) return { source, object: object as unknown as ReleaseObject };
    throw new HelmError(
      `${source} renders an invalid Kubernetes object: its ${missing[0]} is missing or isn't a string.`,
      'Every object needs apiVersion, kind and metadata.name.',
    );
  });
}
