import { isObject, type JsonObject, type UpgradePlan } from 'course/kit';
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
  const mergedValues = part.chartValues(chart, userValues);
  if (!isObject(userValues) || !isObject(mergedValues))
    throw new Error("a chart's values must be a map");
  return { given: userValues, all: mergedValues };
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
