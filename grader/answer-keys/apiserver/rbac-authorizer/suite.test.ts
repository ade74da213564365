// @seed 1141796168
import { describe } from 'vitest';
import { testBindings } from './groups/bindings.ts';
import { testNamespaces } from './groups/namespaces.ts';
import { testResources } from './groups/resources.ts';
import { testSubjects } from './groups/subjects.ts';

describe('Resources', testResources);
describe('Subjects', testSubjects);
describe('Bindings', testBindings);
describe('Namespaces', testNamespaces);
