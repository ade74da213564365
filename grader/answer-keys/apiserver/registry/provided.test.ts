import { describe, vi } from 'vitest';
import { hooks } from './provided/default-admit-validate.ts';
import { deletion } from './provided/delete.ts';
import { list } from './provided/list.ts';
import { newObjects } from './provided/new-object.ts';
import { updatedObjects } from './provided/update.ts';
import { quietAndLateWatches } from './provided/watch.ts';

// Tests the code that the stub and the kit provide, including the behavior that the cluster relies
// on.
vi.mock('#exercise/apiserver/registry', () => import('./reference.ts'));

describe('New objects', newObjects);
describe('Defaulting, admission and validation', hooks);
describe('Updated objects', updatedObjects);
describe('Delete', deletion);
describe('List', list);
describe('Idle and expired watches', quietAndLateWatches);
