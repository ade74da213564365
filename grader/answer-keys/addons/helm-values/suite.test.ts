// @seed 1453521576
import { describe } from 'vitest';
import { checkAnyChart, checkAnyRelease } from './groups/any-chart.ts';
import { computeValues } from './groups/charts.ts';
import { layLayers } from './groups/layers.ts';
import { setValues } from './groups/settings.ts';
import { planUpgrades } from './groups/upgrades.ts';

describe('Settings', setValues);
describe('Layers', layLayers);
describe('Charts', () => {
  computeValues();
  checkAnyChart();
});
describe('Upgrades', () => {
  planUpgrades();
  checkAnyRelease();
});
