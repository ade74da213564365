// @seed 1920956657
import { describe } from 'vitest';
import { testKeysAndValues } from './groups/keys-and-values.ts';
import { testMatching } from './groups/matching.ts';
import { testSelectorObjects } from './groups/selector-objects.ts';
import { testSets } from './groups/sets.ts';

describe('Matching', testMatching);
describe('Keys and values', testKeysAndValues);
describe('Sets', testSets);
describe('Selector objects', testSelectorObjects);
