// @seed 1920956657
import { describe } from 'vitest';
import { readKeysAndValues } from './groups/keys-and-values.ts';
import { matchLabels } from './groups/matching.ts';
import { readObjects } from './groups/selector-objects.ts';
import { readSets } from './groups/sets.ts';

describe('Matching', matchLabels);
describe('Keys and values', readKeysAndValues);
describe('Sets', readSets);
describe('Selector objects', readObjects);
