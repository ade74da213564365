// @seed 808597398
import { describe } from 'vitest';
import { testAbsentOwners } from './groups/absent-owners.ts';
import { testForeground } from './groups/foreground.ts';
import { testGraph } from './groups/graph.ts';
import { testGraphCost } from './groups/graph-cost.ts';
import { testNeighbors } from './groups/neighbors.ts';
import { testOrphans } from './groups/orphans.ts';
import { testOwners } from './groups/owners.ts';

describe('Owners', testOwners);
describe('The graph', () => {
  testGraph();
  testGraphCost();
});
describe('Neighbors', testNeighbors);
describe('Absent owners', testAbsentOwners);
describe('Foreground', testForeground);
describe('Orphans', testOrphans);
