// Finds mistakes in a compiled suite without running it, so that the suite is rejected before
// anyone is graded. What depends on a value is left to the checks that run with the tests.
import { chai } from '@vitest/expect';
import { type AnyNode, type CallExpression, type Identifier, type Program, parse } from 'acorn';
import { analyze, type GlobalScope } from 'eslint-scope';
import { describeUnawaited } from './require-await.ts';
import { describeUnsupported } from './runner/unsupported-features.ts';
import { SuiteError } from './suite-error.ts';

/** An import with the names and calls that follow it: `expect`, `()`, `not`, `toBe`, `()`. */
interface Use {
  readonly module: string;
  readonly path: readonly string[];
  /** The first argument of the first call. */
  readonly subject?: AnyNode | undefined;
}

/** The modules whose exports are known, by specifier. */
type Modules = ReadonlyMap<string, object>;

const call = '()';
const moduleVariables = ['require', 'module', 'exports'];
/** These matchers compare their subject with their argument, and call neither. */
const comparingPattern =
  /^to(Be(CloseTo|(Greater|Less)Than(OrEqual)?)?|(Strict|Contain)?Equal|Contain|Match(Object)?|HaveLength)$/;
const classMatcherPattern = /^to(BeInstanceOf|Throw|ThrowError)$/;
const prefixes: Readonly<Record<string, string>> = { 'fast-check': 'fc.' };

/** Throws SuiteError if the code uses a name that doesn't exist, or drops an assertion's promise. */
export function lintSuite(code: string, modules: Modules): void {
  const program = parse(code, { ecmaVersion: 'latest', ranges: true });
  const nodes = listNodes(program);
  const linter = new Linter(program, nodes, modules);
  for (const node of nodes) {
    const mistake = linter.check(node);
    if (!mistake) continue;
    const lines = code.slice(0, getNameOffset(node)).split('\n');
    throw new SuiteError(mistake, `at suite.test.js:${lines.length}:${lines.at(-1)!.length + 1}`);
  }
}

class Linter {
  /** The specifier behind each reference to an imported module. */
  private readonly imports = new Map<object, string>();
  private readonly undeclared: ReadonlySet<object>;
  /** Any property could be a matcher that the suite passes to `expect.extend`. */
  private readonly customMatchers: ReadonlySet<string>;

  constructor(
    program: Program,
    nodes: readonly AnyNode[],
    private readonly modules: Modules,
  ) {
    const options = { ecmaVersion: 2026, sourceType: 'commonjs' } as const;
    const scope = analyze(program as never, options).globalScope as GlobalScope;
    for (const { defs, references } of scope.childScopes[0]!.variables) {
      const specifier = getRequired((defs[0]?.node as { init?: AnyNode } | undefined)?.init);
      if (specifier === undefined) continue;
      for (const { identifier } of references) this.imports.set(identifier, specifier);
    }
    const known = new Set([...moduleVariables, ...nodes.flatMap(getOptionalGlobal)]);
    const free = scope.through.map(({ identifier }) => identifier);
    this.undeclared = new Set(free.filter(({ name }) => !(name in globalThis || known.has(name))));
    const extendsExpect = nodes.some((node) => this.getUse(node)?.path.join() === 'expect,extend');
    this.customMatchers = new Set(extendsExpect ? nodes.flatMap(getPropertyName) : []);
  }

  /** Returns what is wrong with a node. */
  check(node: AnyNode): string | undefined {
    switch (node.type) {
      case 'Identifier':
        return this.undeclared.has(node)
          ? `${node.name} is not defined: import it, or check its spelling`
          : undefined;
      case 'MemberExpression':
        return this.checkMember(this.getUse(node));
      case 'ExpressionStatement':
        return checkStatement(this.getUse(node.expression));
      case 'BinaryExpression':
        return node.operator === 'instanceof' ? this.checkValues([node.right]) : undefined;
      case 'CallExpression':
        return this.checkValues(this.listCompared(node));
      default:
        return undefined;
    }
  }

  /** An export is a proxy, which has neither the value nor the prototype of the real one. */
  private checkValues(nodes: readonly (AnyNode | undefined)[]): string | undefined {
    const uses = nodes.flatMap((node) => (node && this.getUse(node)) ?? []);
    return uses.some(({ module, path }) => module.startsWith('#exercise/') && !path.includes(call))
      ? describeUnsupported('an export as a value')
      : undefined;
  }

  /** Lists the arguments whose value a matcher needs. */
  private listCompared(node: CallExpression): (AnyNode | undefined)[] {
    const use = this.getUse(node.callee);
    if (use?.module !== 'vitest' || use.path.includes('not')) return [];
    const matcher = use.path.at(-1) ?? '';
    if (classMatcherPattern.test(matcher)) return node.arguments;
    return comparingPattern.test(matcher) ? [use.subject, ...node.arguments] : [];
  }

  private checkMember(use: Use | undefined): string | undefined {
    const exports = use && this.modules.get(use.module);
    if (!exports) return undefined;
    const { module, path } = use;
    const isAssertion = module === 'vitest' && path[0] === 'expect' && path[1] === call;
    const names = takeUntilCall(isAssertion ? path.slice(2) : path);
    const unknown = isAssertion
      ? names.find((name) => !(name in chai.Assertion.prototype))
      : findMissingPath(exports, module === 'vitest' ? names : names.slice(0, 1));
    if (!unknown || (path[0] === 'expect' && this.customMatchers.has(unknown.split('.').at(-1)!)))
      return undefined;
    return describeUnsupported((isAssertion ? 'expect().' : (prefixes[module] ?? '')) + unknown);
  }

  private getUse(node: AnyNode): Use | undefined {
    const extend = (inner: AnyNode, name: string): Use | undefined => {
      const use = this.getUse(inner);
      if (!use || (use.path.length === 0 && name === 'default')) return use;
      return { ...use, path: [...use.path, name] };
    };
    if (node.type === 'CallExpression') {
      const use = extend(node.callee, call);
      return use && { subject: node.arguments[0], ...use };
    }
    // esbuild calls an import as `(0, module.name)()`.
    if (node.type === 'SequenceExpression') return this.getUse(node.expressions.at(-1)!);
    if (node.type === 'MemberExpression' && !node.computed)
      return extend(node.object, (node.property as Identifier).name);
    const module = this.imports.get(node);
    return module === undefined ? undefined : { module, path: [] };
  }
}

/** A statement's value is dropped, so it must not be an assertion's promise. */
function checkStatement(use: Use | undefined): string | undefined {
  if (use?.module === 'fast-check' && use.path[0] === 'assert')
    return describeUnawaited('fc.assert()');
  if (use?.module !== 'vitest') return undefined;
  const awaits = use.path.find((name) => name === 'resolves' || name === 'rejects');
  return awaits && describeUnawaited(`expect().${awaits}`);
}

function takeUntilCall(path: readonly string[]): readonly string[] {
  return path.includes(call) ? path.slice(0, path.indexOf(call)) : path;
}

/** Returns the names up to the first that doesn't exist, such as `it.only` for `it.only.each`. */
function findMissingPath(exports: object, names: readonly string[]): string | undefined {
  let member = exports;
  for (const [i, name] of names.entries()) {
    if (!(name in member)) return names.slice(0, i + 1).join('.');
    member = Object(Reflect.get(member, name));
  }
  return undefined;
}

/** Returns the specifier in `require("a")` or `__toESM(require("a"), 1)`. */
function getRequired(node: AnyNode | null | undefined): string | undefined {
  if (node?.type !== 'CallExpression' || node.callee.type !== 'Identifier') return undefined;
  const [first] = node.arguments;
  if (node.callee.name === '__toESM') return getRequired(first);
  return node.callee.name === 'require' && first?.type === 'Literal' ? `${first.value}` : undefined;
}

/** Returns the name in `typeof name` or `globalThis.name`, which the suite may define or guard. */
function getOptionalGlobal(node: AnyNode): string[] {
  const getName = (each: AnyNode) => (each.type === 'Identifier' ? [each.name] : []);
  if (node.type === 'UnaryExpression' && node.operator === 'typeof') return getName(node.argument);
  if (node.type !== 'MemberExpression') return [];
  return getName(node.object)[0] === 'globalThis' ? getName(node.property) : [];
}

function getPropertyName(node: AnyNode): string[] {
  if (node.type !== 'Property') return [];
  if (node.key.type === 'Literal') return [`${node.key.value}`];
  return node.key.type === 'Identifier' ? [node.key.name] : [];
}

/** In a chain that spans several lines, this is on the line of the last name. */
function getNameOffset(node: AnyNode): number {
  return node.type === 'MemberExpression' ? node.property.start : node.start;
}

/** Lists a tree's nodes, with parents before their children. */
function listNodes(node: AnyNode, nodes: AnyNode[] = []): AnyNode[] {
  nodes.push(node);
  for (const child of Object.values(node).flat()) {
    if (typeof child?.type === 'string') listNodes(child, nodes);
  }
  return nodes;
}
