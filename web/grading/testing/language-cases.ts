/**
 * Small programs whose meaning depends on the compiler. Each is the file main.ts, followed by a.ts
 * and b.ts, and either exports a `result` or throws.
 */
export const programs: Readonly<Record<string, readonly string[]>> = {
  'an undeclared variable': ['for (node of [1]); export const result = 1;'],
  'an undeclared variable in a file without exports': ["import './a.ts';", 'leaked = 1;'],
  'a write to a frozen object': ['(Object.freeze({ a: 1 }) as any).a = 2; export {};'],
  "a write to a string's character": ["('abc' as any)[0] = 'x'; export {};"],
  'a write to a getter': ['const a: any = { get b() { return 1; } }; a.b = 2; export {};'],
  'a write to an exported constant': ['export const result = 1; (result as any)++;'],
  'a write to an import': ["import { n } from './a.ts'; n++;", 'export let n = 1;'],
  '`this` in a function': [
    'export const result = (function (this: unknown) { return typeof this; })();',
  ],
  '`this` in an imported function': [
    "import { f } from './a.ts'; export const result = [f(), f?.(), (f)()];",
    'export function f(this: unknown) { return typeof this; }',
  ],
  '`this` in class fields and static blocks': [
    'class A { static a = 1; static b = this.a; static { this.b++; } c = () => this; } const a = new A(); export const result = [A.b, a.c() === a];',
  ],
  'a function in a block': ['{ function f() {} } export const result = typeof f;'],
  '`arguments` after a parameter changes': [
    'function f(a: number) { a = 2; return arguments[0]; } export const result = f(1);',
  ],
  'an import below its use': [
    "export const result = n; import { n } from './a.ts';",
    'export const n = 1;',
  ],
  'a variable that changes after it was imported': [
    "import { n, add } from './a.ts'; import * as b from './b.ts'; add(); export const result = [n, b.n];",
    'export let n = 1; export function add() { [n] = [n + 1]; }',
    "export * from './a.ts';",
  ],
  'a function from a circular import': [
    "export { result } from './a.ts'; export function f() { return 1; }",
    "import { f } from './main.ts'; export const result = f();",
  ],
  'a constant used too early': ['export const result = (() => n)(); export const n = 1;'],
  'a class used too early': ['export const result = new A(); export class A {}'],
  'the order of imports and re-exports': [
    "export * from './a.ts'; import './b.ts';",
    'throw new RangeError(); export {};',
    'throw new URIError();',
  ],
  'unused and type-only imports': [
    "import { n, T } from './a.ts'; import { type U } from './b.ts'; export type { V } from './c.ts'; export const result: T | U = 1;",
    'throw new RangeError();',
    'throw new URIError();',
  ],
  'an import that is missing': [
    "import { n } from './a.ts'; export const result = typeof n;",
    'export {};',
  ],
  'default exports': [
    "import a, { default as same } from './a.ts'; import B from './b.ts'; export const result = [a(), a === same, B.name];",
    'export default function () { return 1; }\n[1].map(String)',
    'export default class B {} new B();',
  ],
  'a default export of an expression': [
    "export { default as result } from './a.ts';",
    "import { f } from './b.ts'\nexport default (f(), { f: f() })",
    'export const f = () => 1;',
  ],
  'a default import of the kit': [
    "import kit from 'course/kit'; export const result = typeof kit;",
  ],
  'every form of export': [
    "import * as a from './a.ts'; export const result = JSON.parse(JSON.stringify(a));",
    "import { n as m } from './b.ts'; export * from './b.ts'; export * as all from './b.ts'; export const { x, y: [z = 3] } = { x: 1, y: [] }, n = 5; type T = 1; export { m, x as 'a b', T }; export function f(unexported = 1) {}",
    'export const n = 1, other = 2; export default 3;',
  ],
  'imports that are shadowed, or used as shorthand': [
    "import { n } from './a.ts'; const f = (n: number) => n; const { a = n } = {} as any; function g() { { var n = 3; } return n; } export const result = { n, a, f: f(2), g: g(), [n]: n };",
    'export const n = 1;',
  ],
  'imported classes and tags': [
    "import { A, tag } from './a.ts'; class B extends A {} export const result = [new A().n, new B().n, tag`x`];",
    'export class A { n = 1; } export const tag = (parts: readonly string[]) => parts[0];',
  ],
  "variables with the names of CommonJS's": [
    "import { n } from './a.ts'; export const exports = [n]; const { module = 2 } = {} as any; function require() { return 3; } export const result = { exports, module, n: require() };",
    'export const n = 1;',
  ],
  'no semicolons': [
    "export const result: number[] = []\nimport { add } from './a.ts'\n;[1].map((n) => add(result, n))\nadd(result, 2)\nif (!result) add(result, 3)\nelse add(result, 4)",
    'export const add = (list: number[], n: number) => list.push(n)',
  ],
  'no semicolons around a type': [
    'export const result = [1]\ntype T = number\n;[2].map((n: T) => result.push(n))',
  ],
  'a shebang': ['#!/usr/bin/env node\nexport const result = 1;'],
  'a byte order mark and CRLF': ['\uFEFFexport const result = `a\r\nb`;\r\n// the end'],
  '`import.meta`': [
    "const { url, filename, dirname } = import.meta; export const result = [!import.meta.main, !import.meta.vitest, !import.meta.env.DEBUG, url === 'file://' + filename, filename.slice(dirname.length), import.meta === import.meta];",
  ],
  enums: [
    "export enum A { X, Y = X + 5, Z } const enum B { S = 's' } export const result = [A, B.S];",
  ],
  'fields and parameter properties': [
    'abstract class A { a = 1; b = 1; c = 1; abstract f(): void } class B extends A { a!: number; declare b: number; #d = 4; constructor(private e = 5, readonly g = 6) { super(); this.c = this.#d + this.e; } f() {} } export const result = { ...new B() };',
  ],
  'a field that reads a parameter property': [
    'class A { a = this.b; constructor(readonly b: number) {} } export const result = [new A(1).a];',
  ],
  'the names of functions and classes': [
    'export class A { static create() { return new A(); } static one = new A(); } const f = () => 1; export const result = [A.name, f.name];',
  ],
  'overloads, generics and assertions': [
    'export function f(a: 1): 1; export function f(a: number) { return a; } const g = <const T,>(a: T) => a; const h = g<number>; export const result = [<number>f(1), h(2)!, 3 satisfies number, (4 as number) < 5];',
  ],
  'namespaces of types': [
    'namespace A.B { export type T = 1; export interface I { f(): void } } declare namespace C { const n: 1 } const namespace = `namespace D { f() }`; export const result = namespace;',
  ],
};

/** Code that no place can run. */
export const syntaxErrors: readonly string[] = [
  'let a; let a;',
  'function f() {} function f() {}',
  'function f(a, a) {}',
  'const package = 1;',
  'const mode = 0644;',
  'with ({}) {}',
  'let a; delete a;',
  'const a;',
  'break;',
  'return;',
  'class A { f() { this.#missing; } }',
  'function f() { await g(); }',
  'await 1;',
  'for await (const a of []);',
  '1 ?? 2 || 3;',
];

/** Code that only the installed course can run. */
export const unsupportedOnSite: readonly string[] = [
  'namespace A { export const n = 1; }',
  'export namespace A.B { namespace C {} export function f() {} }',
  'class A { @((f) => f) f() {} }',
  'class A { accessor n = 1; }',
];

/** Files whose first conflict marker is on line 2. */
export const gitConflicts: Readonly<Record<string, string>> = {
  'from a pull': 'let a;\n<<<<<<< HEAD\na = 1;\n=======\na = 2;\n>>>>>>> 1a2b3c4\n',
  'with CRLF': 'let a;\r\n<<<<<<< Updated upstream\r\n=======\r\n>>>>>>> Stashed changes\r\n',
  'in diff3 style': 'let a;\n<<<<<<< ours\n||||||| base\na;\n=======\n>>>>>>> theirs\n',
  'in a parameter list': 'const f = <T>(\n<<<<<<< HEAD\na: T\n=======\n>>>>>>> main\n) => 1;',
  'with only the base marker left': 'let a = 1\n||||||| base\n',
  'with only the separator left': 'let a = 1\r\n=======\r\n',
  'with only the last marker left': "let a = 1\n>>>>>>> 1a2b3c4 (Don't retry)",
  'that an editor has indented': 'function f() {\n  <<<<<<< HEAD\n}',
};
