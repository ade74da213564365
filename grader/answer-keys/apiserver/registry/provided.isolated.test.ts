import { describe, vi } from 'vitest';
import { testHooks } from './provided/default-admit-validate.ts';
import { testDelete } from './provided/delete.ts';
import { testList } from './provided/list.ts';
import { testNewObjects } from './provided/new-object.ts';
import { testUpdatedObjects } from './provided/update.ts';
import { testIdleAndExpiredWatches } from './provided/watch.ts';

// Tests the code that the stub and the kit provide, including the behavior that the cluster relies
// on.
vi.mock('#exercise/apiserver/registry', () => import('./reference.ts'));

describe('New objects', testNewObjects);
describe('Defaulting, admission and validation', testHooks);
describe('Updated objects', testUpdatedObjects);
describe('Delete', testDelete);
describe('List', testList);
describe('Idle and expired watches', testIdleAndExpiredWatches);
