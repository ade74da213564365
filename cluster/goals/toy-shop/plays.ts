import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { installToyShop, valuesFile } from './install-toy-shop.ts';

const upgradeWith =
  (text: string): GoalAttempt =>
  async (cluster) => {
    await installToyShop(cluster, { files: [valuesFile], settings: [{ text, asText: false }] });
  };

export const solution = upgradeWith(
  'nodeSelector=null,global.region=north,env[1].name=CURRENCY,env[1].value=EUR',
);

/** The shop starts, but its list of variables still replaces the chart's. */
export const nearMiss = upgradeWith('nodeSelector=null,global.region=north');

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /^nodeSelector: default {pool: shops}, yours null → undefined$/,
  /^env: default \[COLOR=red, .* → \[COLOR=green, CURRENCY=EUR]$/,
  /^global: default {region: south}, .* → stock: {global: {region: north}}$/,
];
