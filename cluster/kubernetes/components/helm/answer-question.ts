import { isObject, type JsonObject, type UpgradePlan } from 'course/kit';
import type { ClusterParts } from '../../parts.ts';
import type { HelmAnswers, HelmQuestion, UpgradeQuestion, ValuesQuestion } from './question.ts';

type HelmValues = ClusterParts['addons/helm-values'];

/** Lets the exercise's file answer. Throws if its answer makes no sense, because objects would be deleted for it. */
export function answerQuestion(
  part: HelmValues,
  question: HelmQuestion,
): HelmAnswers[HelmQuestion['about']] {
  return question.about === 'values' ? findValues(part, question) : planUpgrade(part, question);
}

function findValues(
  part: HelmValues,
  { chart, files, settings }: ValuesQuestion,
): HelmAnswers['values'] {
  const lie = (lower: JsonObject, upper: JsonObject) => part.layValues(lower, upper);
  let given = files.reduce(lie, {});
  try {
    for (const { text, asText } of settings) given = part.applySettings(given, text, asText);
  } catch (error) {
    if ((error as Error).name === 'SettingError') return { refused: (error as Error).message };
    throw error;
  }
  const all = part.chartValues(chart, given);
  if (!isObject(given) || !isObject(all)) throw new Error("a chart's values must be a map");
  return { given, all };
}

function planUpgrade(part: HelmValues, { installed, wanted }: UpgradeQuestion): UpgradePlan {
  const plan = part.planUpgrade(installed, wanted);
  const { created, changed, deleted } = plan;
  if (![created, changed, deleted].every(Array.isArray))
    throw new Error("planUpgrade didn't return arrays");
  if (created.length + changed.length !== wanted.length)
    throw new Error('planUpgrade must create or update every desired object');
  return plan;
}
