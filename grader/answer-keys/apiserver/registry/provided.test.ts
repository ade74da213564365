import { describe, vi } from 'vitest';
import { hooks } from './provided/default-admit-validate.ts';
import { deletion } from './provided/delete.ts';
import { list } from './provided/list.ts';
import { newObjects } from './provided/new-object.ts';
import { updatedObjects } from './provided/update.ts';
import { quietAndLateWatches } from './provided/watch.ts';

// What learners are given finished, in the stub and in the kit, and what the cluster needs of it.
vi.mock('#exercise/apiserver/registry', () => import('./reference.ts'));

describe('New objects', newObjects);
describe('Default, admit, validate', hooks);
describe('Updated objects', updatedObjects);
describe('Delete', deletion);
describe('List', list);
describe('Quiet and late watches', quietAndLateWatches);
