import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Chart, ConfigMap, Deployment, JsonObject } from 'course/kit';
import { stringify } from 'yaml';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import { findInManifest } from '../engine/releases.ts';
import { chartDir, installToyShop, valuesFile } from './install-toy-shop.ts';

const name = 'toy-shop';
const stockName = 'toy-shop-stock';
const variables = { COLOR: 'green', CURRENCY: 'EUR' };

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await installToyShop(cluster, { files: [valuesFile] });
  const data = {
    defaults: readFileSync(join(chartDir, 'values.yaml'), 'utf8'),
    ours: readFileSync(valuesFile, 'utf8'),
  };
  await cluster.patch('configmaps', 'values', { data });
};

/** The live objects must be right, and so must the original chart with the release's values. */
export const check: GoalRules['check'] = async (cluster) => {
  const shop = await cluster.get('deployments', name);
  const stock = await cluster.get('configmaps', stockName);
  const liveProblem = checkObjects(shop, stock) ?? (await checkRunning(cluster, name));
  if (liveProblem) return liveProblem;
  const rendered = await installToyShop(cluster, { dryRun: true });
  const problem = checkObjects(
    findInManifest(rendered, 'Deployment', name),
    findInManifest(rendered, 'ConfigMap', stockName),
  );
  return (
    problem &&
    t(
      'The next upgrade would undo manual edits, so the fix belongs in the values. Without those edits: {problem}',
      {
        problem,
      },
    )
  );
};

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
        meaning: t('Your `chartValues` deleted the default that you set to `null`.'),
      },
      {
        asked: describeInputs('env'),
        answered: formatValue(env),
        meaning: t('It replaced the whole list, so you had to repeat `CURRENCY`.'),
      },
      {
        asked: describeInputs('global'),
        answered: `stock: ${formatValue(stock)}`,
        meaning: t("It merged the chart's `global` over the subchart's."),
      },
    ];
  },
};

function checkObjects(shop?: Deployment, stock?: ConfigMap): string | undefined {
  const pod = shop?.spec?.template.spec;
  if (!pod) return t('There is no Deployment `{name}`.', { name });
  const label = Object.entries(pod.nodeSelector ?? {})[0]?.join('=');
  if (label)
    return t("The shop's `nodeSelector` requires a node with the label `{label}`.", { label });
  for (const [variable, value] of Object.entries(variables))
    if (pod.containers[0]?.env?.findLast((each) => each?.name === variable)?.value !== value)
      return t("The shop doesn't have `{variable}={value}`.", { variable, value });
  return stock?.data?.region === 'north'
    ? undefined
    : t("The ConfigMap `toy-shop-stock` doesn't have the region `north`.");
}

/** Fits a value on one line. The chart's only list is `env`. */
function formatValue(value: unknown): string {
  if (value === undefined) return 'undefined';
  if (Array.isArray(value))
    return `[${value.map((each) => `${each?.name}=${each?.value}`).join(', ')}]`;
  const oneLine = { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 } as const;
  return stringify(value, { ...oneLine, sortMapEntries: true }).trim();
}
