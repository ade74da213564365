import { type Chart, isObject, type JsonObject, type UpgradePlan } from 'course/kit';
import type { ClusterParts } from '../../parts.ts';
import type { HelmRequest, HelmResponses, UpgradeRequest, ValuesRequest } from './request.ts';

type HelmValues = ClusterParts['addons/helm-values'];

/**
 * Handles a Helm request with the exercise's module. Throws if the result is invalid, because
 * acting on it could delete objects.
 */
export function handleHelmRequest(
  part: HelmValues,
  request: HelmRequest,
): HelmResponses[HelmRequest['about']] {
  return request.about === 'values' ? computeValues(part, request) : planUpgrade(part, request);
}

function computeValues(
  part: HelmValues,
  { chart, files, settings }: ValuesRequest,
): HelmResponses['values'] {
  const merge = (base: JsonObject, override: JsonObject) => part.layValues(base, override);
  let userValues = files.reduce(merge, {});
  try {
    for (const { text, asText } of settings)
      userValues = part.applySettings(userValues, text, asText);
  } catch (error) {
    if ((error as Error).name === 'SettingError') return { refused: (error as Error).message };
    throw error;
  }
  const mergedValues = part.chartValues(...deleteGlobalDefaults(chart, userValues));
  if (!isObject(userValues) || !isObject(mergedValues))
    throw new Error("a chart's values must be a map");
  return { given: userValues, all: mergedValues };
}

/**
 * In Helm, a null in `global` is used up once it has deleted the parent chart's default, so a
 * subchart keeps its own value. The exercise passes every null down, so apply these beforehand.
 *
 * Upstream: helm pkg/chart/common/util/coalesce.go, coalesceValues and coalesceDeps.
 */
function deleteGlobalDefaults(chart: Chart, values: JsonObject): [Chart, JsonObject] {
  if (!isObject(chart.values.global) || !isObject(values?.global)) return [chart, values];
  const defaults = structuredClone(chart.values.global);
  const overrides = structuredClone(values.global);
  applyNulls(defaults, overrides);
  return [
    { ...chart, values: { ...chart.values, global: defaults } },
    { ...values, global: overrides },
  ];
}

/** Removes a field from both tables if its override is null and it has a default. */
function applyNulls(defaults: JsonObject, overrides: JsonObject): void {
  for (const [name, preset] of Object.entries(defaults)) {
    if (preset === null || !Object.hasOwn(overrides, name)) continue;
    const override = overrides[name];
    if (override === null) {
      Reflect.deleteProperty(defaults, name);
      Reflect.deleteProperty(overrides, name);
    } else if (isObject(preset) && isObject(override)) {
      applyNulls(preset, override);
    }
  }
}

function planUpgrade(part: HelmValues, { installed, wanted }: UpgradeRequest): UpgradePlan {
  const plan = part.planUpgrade(installed, wanted);
  const { created, changed, deleted } = plan;
  if (![created, changed, deleted].every(Array.isArray))
    throw new Error("planUpgrade didn't return arrays");
  if (created.length + changed.length !== wanted.length)
    throw new Error('planUpgrade must create or update every desired object');
  return plan;
}
