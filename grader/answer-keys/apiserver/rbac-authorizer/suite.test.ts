// @seed 1141796168
import { describe } from 'vitest';
import { testBindings } from './groups/bindings.ts';
import { testNamespaces } from './groups/namespaces.ts';
import { testResources } from './groups/resources.ts';
import { subjects } from './groups/subjects.ts';

describe('Resources', testResources);
describe('Subjects', subjects);
describe('Bindings', testBindings);
describe('Namespaces', testNamespaces);
