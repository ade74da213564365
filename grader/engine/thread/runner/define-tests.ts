import { addGroup, addHook, addTest } from './collect-tests.ts';
import {
  type Body,
  type DefinitionArgs,
  parseDefinition,
  rejectTestContext,
} from './definition.ts';
import type { HookName } from './group.ts';
import { parseTable, type Table } from './table.ts';
import { formatTitle, type Title, titleToString } from './title.ts';

type Register = (title: string, body: (() => unknown) | null, skipped: boolean) => void;
type Define = (title: Title, ...rest: DefinitionArgs) => void;
type DefineTable = (table: Table, ...values: unknown[]) => Define;

/** The subset of vitest's `it` and `describe` that suites may use. */
interface TestApi extends Define {
  /** Spreads each case into arguments if all cases are arrays. */
  readonly each: DefineTable;
  /** Passes each case as a single argument. */
  readonly for: DefineTable;
  readonly skip: TestApi;
  readonly todo: TestApi;
  skipIf(condition: unknown): TestApi;
  runIf(condition: unknown): TestApi;
}

export const it = createTestApi(addTest);
export const describe = createTestApi(addGroup);
export const beforeAll = createHook('beforeAll');
export const beforeEach = createHook('beforeEach');
export const afterEach = createHook('afterEach');
export const afterAll = createHook('afterAll');

function createHook(name: HookName): (hook: Body) => void {
  return (hook) => {
    rejectTestContext(hook, 0);
    addHook(name, hook);
  };
}

function createTestApi(register: Register): TestApi {
  const run = withTables(register) as TestApi;
  const skip = withTables((title, body) => register(title, body, true)) as TestApi;
  for (const api of [run, skip])
    Object.assign(api, {
      skip,
      todo: skip,
      skipIf: (condition: unknown) => (condition ? skip : api),
      runIf: (condition: unknown) => (condition ? api : skip),
    });
  return run;
}

function withTables(register: Register): Define {
  const defineOne: Define = (title, ...rest) => {
    const { body, skipped } = parseDefinition(rest);
    rejectTestContext(body, 0);
    register(titleToString(title), body, skipped);
  };
  return Object.assign(defineOne, {
    each: defineTable(register, 'each'),
    for: defineTable(register, 'for'),
  });
}

/** Creates `it.each` and its variants, which define one test or group per case. */
function defineTable(register: Register, kind: 'each' | 'for'): DefineTable {
  return (table, ...values) => {
    const cases = parseTable(table, values);
    const spread = kind === 'each' && cases.every(Array.isArray);
    return (title, ...rest) => {
      const { body, skipped } = parseDefinition(rest);
      if (kind === 'for') rejectTestContext(body, 1);
      for (const [i, testCase] of cases.entries()) {
        const items: unknown[] = Array.isArray(testCase) ? testCase : [testCase];
        const run = body && (() => body(...(spread ? items : [testCase])));
        register(formatTitle(titleToString(title), items, i), run, skipped);
      }
    };
  };
}
