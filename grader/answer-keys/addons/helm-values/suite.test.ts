// @seed 1453521576
import { describe } from 'vitest';
import { chartValueTests } from './groups/charts.ts';
import { layerTests } from './groups/layers.ts';
import { randomChartTests, randomReleaseTests } from './groups/random-charts.ts';
import { settingTests } from './groups/settings.ts';
import { planUpgrades } from './groups/upgrades.ts';

describe('Settings', settingTests);
describe('Layers', layerTests);
describe('Charts', () => {
  chartValueTests();
  randomChartTests();
});
describe('Upgrades', () => {
  planUpgrades();
  randomReleaseTests();
});
