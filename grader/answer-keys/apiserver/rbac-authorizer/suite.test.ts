// @seed 1141796168
import { describe } from 'vitest';
import { bindings } from './groups/bindings.ts';
import { namespaces } from './groups/namespaces.ts';
import { resources } from './groups/resources.ts';
import { subjects } from './groups/subjects.ts';

describe('Resources', resources);
describe('Subjects', subjects);
describe('Bindings', bindings);
describe('Namespaces', namespaces);
