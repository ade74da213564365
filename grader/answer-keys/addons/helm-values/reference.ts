import {
  type Chart,
  groupOf,
  isObject,
  type JsonObject,
  type ReleaseObject,
  readSettings,
  type SettingPath,
  type UpgradePlan,
  withoutNull,
} from 'course/kit';

const words = new Map<string, unknown>([
  ['true', true],
  ['false', false],
  ['null', null],
]);

/**
 * Parses the string after an `=` into a value.
 *
 * Upstream: helm pkg/strvals/parser.go, typedVal.
 */
export function readValue(text: string): unknown {
  const word = text.toLowerCase();
  if (words.has(word)) return words.get(word);
  return /^(0|-?[1-9]\d*)$/.test(text) ? Number(text) : text;
}

/**
 * Returns a copy of `place` with `value` at the given path.
 *
 * Upstream: helm pkg/strvals/parser.go, key and listItem.
 */
export function putValue(place: unknown, path: SettingPath, value: unknown): unknown {
  const [step, ...rest] = path;
  if (step === undefined) return value;
  if (typeof step === 'number') {
    const list: unknown[] = Array.isArray(place) ? [...place] : [];
    while (list.length < step) list.push(null);
    list[step] = putValue(list[step], rest, value);
    return list;
  }
  const table = new Map(Object.entries(isObject(place) ? place : {}));
  table.set(step, putValue(table.get(step), rest, value));
  return Object.fromEntries(table);
}

/**
 * Returns a copy of the values with settings such as `image.tag=2,hosts={a,b}` applied. With `asText`, every value stays
 * a string, as with `--set-string`. Throws SettingError if the string is malformed.
 *
 * Provided: it splits the string, and calls your readValue and putValue.
 */
export function applySettings(values: JsonObject, text: string, asText = false): JsonObject {
  const read = (each: string) => (asText ? each : readValue(each));
  return readSettings(text).reduce((result, { path, value }) => {
    const meant = typeof value === 'string' ? read(value) : value.map(read);
    return putValue(result, path, meant) as JsonObject;
  }, values);
}

/**
 * Merges `upper` over `lower`. A null is kept, because there may be more layers below.
 *
 * Upstream: helm pkg/chart/common/util/coalesce.go, MergeTables.
 */
export function layValues(lower: JsonObject, upper: JsonObject): JsonObject {
  const result = new Map(Object.entries(lower));
  for (const [name, value] of Object.entries(upper)) {
    const old = result.get(name);
    result.set(name, isObject(old) && isObject(value) ? layValues(old, value) : value);
  }
  return Object.fromEntries(result);
}

/**
 * The values used to render a chart and its subcharts. `values` holds the user's values.
 *
 * Upstream: helm pkg/chart/common/util/coalesce.go, CoalesceValues.
 */
export function chartValues(chart: Chart, values: JsonObject): JsonObject {
  const result = new Map(Object.entries(layValues(chart.values, values)));
  const global = result.get('global') ?? {};
  for (const subchart of chart.subcharts) {
    const section = result.get(subchart.name);
    const own = layValues(isObject(section) ? section : {}, { global });
    result.set(subchart.name, chartValues(subchart, own));
  }
  return withoutNull(Object.fromEntries(result));
}

/**
 * What an upgrade has to do. `installed` holds the previous release's objects, and `wanted` holds the new one's.
 *
 * Upstream: helm pkg/kube/client.go (update) and pkg/kube/resource.go (isMatchingInfo).
 */
export function planUpgrade(
  installed: readonly ReleaseObject[],
  wanted: readonly ReleaseObject[],
): UpgradePlan {
  const find = (objects: readonly ReleaseObject[], object: ReleaseObject) =>
    objects.find((each) => isSame(each, object));
  return {
    created: wanted.filter((to) => !find(installed, to)),
    changed: wanted.flatMap((to) => {
      const from = find(installed, to);
      return from ? [{ from, to }] : [];
    }),
    deleted: installed.filter((from) => !find(wanted, from) && !isKept(from)),
  };
}

function isSame(a: ReleaseObject, b: ReleaseObject): boolean {
  return (
    groupOf(a) === groupOf(b) &&
    a.kind === b.kind &&
    a.metadata.namespace === b.metadata.namespace &&
    a.metadata.name === b.metadata.name
  );
}

function isKept({ metadata }: ReleaseObject): boolean {
  return metadata.annotations?.['helm.sh/resource-policy'] === 'keep';
}
