import {
  type Chart,
  type JsonObject,
  NotImplemented,
  type ReleaseObject,
  readSettings,
  type SettingPath,
  type UpgradePlan,
} from 'course/kit';

/**
 * Parses the string after an `=` into a value.
 *
 * Upstream: helm pkg/strvals/parser.go, typedVal.
 * https://github.com/helm/helm/blob/v4.2.0/pkg/strvals/parser.go
 */
export function readValue(text: string): unknown {
  // TODO step 1, Settings (rules 1 and 2).
  throw new NotImplemented('step 1: readValue');
}

/**
 * Returns a copy of `place` with `value` at the given path. You can recurse on the rest of the path.
 *
 * Upstream: helm pkg/strvals/parser.go, key and listItem.
 * https://github.com/helm/helm/blob/v4.2.0/pkg/strvals/parser.go
 */
export function putValue(place: unknown, path: SettingPath, value: unknown): unknown {
  // TODO step 1, Settings (rules 3 to 5).
  throw new NotImplemented('step 1: putValue');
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
 * Merges `upper` over `lower`.
 *
 * Upstream: helm pkg/chart/common/util/coalesce.go, MergeTables.
 * https://github.com/helm/helm/blob/v4.2.0/pkg/chart/common/util/coalesce.go
 */
export function layValues(lower: JsonObject, upper: JsonObject): JsonObject {
  // TODO step 2, Layers (rules 6 and 7).
  throw new NotImplemented('step 2: layValues');
}

/**
 * The values used to render a chart and its subcharts. `values` holds the user's values.
 *
 * Upstream: helm pkg/chart/common/util/coalesce.go, CoalesceValues.
 * https://github.com/helm/helm/blob/v4.2.0/pkg/chart/common/util/coalesce.go
 */
export function chartValues(chart: Chart, values: JsonObject): JsonObject {
  // TODO step 3, Charts (rules 8 to 11).
  throw new NotImplemented('step 3: chartValues');
}

/**
 * What an upgrade has to do. `installed` holds the previous release's objects, and `wanted` holds the new one's.
 *
 * Upstream: helm pkg/kube/client.go (update) and pkg/kube/resource.go (isMatchingInfo).
 * https://github.com/helm/helm/blob/v4.2.0/pkg/kube/client.go
 * https://github.com/helm/helm/blob/v4.2.0/pkg/kube/resource.go
 */
export function planUpgrade(
  installed: readonly ReleaseObject[],
  wanted: readonly ReleaseObject[],
): UpgradePlan {
  // TODO step 4, Upgrades (rules 12 to 14).
  throw new NotImplemented('step 4: planUpgrade');
}
