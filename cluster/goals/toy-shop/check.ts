import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Chart, isObject, type JsonObject } from 'course/kit';
import { stringify } from 'yaml';
import type { Call } from '#scene';
import { courseRoot } from '../../../grader/index.ts';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import { driftStage } from './drift.ts';
import { checkRelease, installToyShop, publishValues } from './release.ts';
import { versionStage } from './version.ts';

/** The values that the release starts with. */
const valuesFile = join(courseRoot, 'cluster', 'goals', 'toy-shop', 'values.yaml');

export const prepare: StageRules['prepare'] = async (cluster) => {
  await installToyShop(cluster, { files: [valuesFile] });
  await publishValues(cluster, readFileSync(valuesFile, 'utf8'));
};

export const check: StageRules['check'] = (cluster) => checkRelease(cluster);

export const laterStages: readonly StageRules[] = [versionStage, driftStage];

export const decisions: Decisions<Call<[Chart, JsonObject], JsonObject>> = {
  exercise: 'addons/helm-values',
  listens: ['chartValues'],
  async summarize(calls) {
    const call = calls.at(-1);
    if (!call) return [];
    const [chart, values] = call.args;
    const describeInputs = (key: string): string =>
      t('{key}: default {preset}, yours {given}', {
        key,
        preset: formatValue(chart.values[key]),
        given: formatValue(values[key]),
      });
    const { nodeSelector, env, stock } = call.result;
    return [
      {
        asked: describeInputs('nodeSelector'),
        answered: formatValue(nodeSelector),
        meaning: t(
          'Your `chartValues` has to merge maps key by key, so only `null` deletes a default.',
        ),
      },
      {
        asked: describeInputs('env'),
        answered: formatValue(env),
        meaning: t('A list replaces the whole default, including `CURRENCY`.'),
      },
      isObject(values.global) && values.global.region
        ? {
            asked: describeInputs('global'),
            answered: `stock: ${formatValue(stock)}`,
            meaning: t("The chart's `global` takes precedence over the subchart's."),
          }
        : undefined,
    ];
  },
};

/** Fits a value on one line. The chart's only list is `env`. */
function formatValue(value: unknown): string {
  if (value === undefined) return 'undefined';
  if (Array.isArray(value))
    return `[${value.map((each) => `${each?.name}=${each?.value}`).join(', ')}]`;
  const oneLine = { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 } as const;
  return stringify(value, { ...oneLine, sortMapEntries: true }).trim();
}
