// @seed 1453521576
import { describe } from 'vitest';
import { testChartValues } from './groups/charts.ts';
import { testLayers } from './groups/layers.ts';
import { testRandomCharts, testRandomReleases } from './groups/random-charts.ts';
import { testSettings } from './groups/settings.ts';
import { testUpgrades } from './groups/upgrades.ts';

describe('Settings', testSettings);
describe('Layers', testLayers);
describe('Charts', () => {
  testChartValues();
  testRandomCharts();
});
describe('Upgrades', () => {
  testUpgrades();
  testRandomReleases();
});
