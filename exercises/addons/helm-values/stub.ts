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
 * The value that a text behind `=` means.
 *
 * Upstream: helm pkg/strvals/parser.go, typedVal.
 * https://github.com/helm/helm/blob/v4.2.0/pkg/strvals/parser.go
 */
export function readValue(text: string): unknown {
  // TODO step 1, Settings (rules 1 and 2).
  throw new NotImplemented('step 1: readValue');
}

/**
 * A copy of `place` in which `value` is where the path leads. You can call it again for the rest of the path.
 *
 * Upstream: helm pkg/strvals/parser.go, key and listItem.
 * https://github.com/helm/helm/blob/v4.2.0/pkg/strvals/parser.go
 */
export function putValue(place: unknown, path: SettingPath, value: unknown): unknown {
  // TODO step 1, Settings (rules 3 to 5).
  throw new NotImplemented('step 1: putValue');
}

/**
 * A copy of the values with all settings of a text in it, such as `image.tag=2,hosts={a,b}`. With `asText`, every value stays
 * a text, as `--set-string` wants it. Throws SettingError for a text that makes no sense.
 *
 * Given: it splits the text, and calls your readValue and putValue.
 */
export function applySettings(values: JsonObject, text: string, asText = false): JsonObject {
  const read = (each: string) => (asText ? each : readValue(each));
  return readSettings(text).reduce((result, { path, value }) => {
    const meant = typeof value === 'string' ? read(value) : value.map(read);
    return putValue(result, path, meant) as JsonObject;
  }, values);
}

/**
 * The values of `lower` with those of `upper` over them.
 *
 * Upstream: helm pkg/chart/common/util/coalesce.go, MergeTables.
 * https://github.com/helm/helm/blob/v4.2.0/pkg/chart/common/util/coalesce.go
 */
export function layValues(lower: JsonObject, upper: JsonObject): JsonObject {
  // TODO step 2, Layers (rules 6 and 7).
  throw new NotImplemented('step 2: layValues');
}

/**
 * The values with which a chart and its subcharts are rendered. `values` are those of the user.
 *
 * Upstream: helm pkg/chart/common/util/coalesce.go, CoalesceValues.
 * https://github.com/helm/helm/blob/v4.2.0/pkg/chart/common/util/coalesce.go
 */
export function chartValues(chart: Chart, values: JsonObject): JsonObject {
  // TODO step 3, Charts (rules 8 to 11).
  throw new NotImplemented('step 3: chartValues');
}

/**
 * What an upgrade must do. `installed` are the objects of the last release, `wanted` are those of the new one.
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
