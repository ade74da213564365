import { type AnyNode, type Node, tokenizer, tokTypes } from 'acorn';
import { groupBy } from '../../platform/index.ts';
import { isOptional, type Mutation } from './mutations.ts';
import {
  isFunction,
  isLoop,
  lineOf,
  listChildren,
  type NamedFunction,
  type Program,
} from './program.ts';
import type { FunctionInfo } from './tracer/replay.ts';
import { findModuleState, listBindings, listUses } from './variables.ts';

/** A variable or a helper function whose values the tracer reports. */
export interface Watch {
  readonly type: 'variable' | 'helper';
  readonly name: string;
  readonly line: number;
  /** The other lines that read or call it. */
  readonly uses: readonly number[];
}

/** The tracer's file, which goes next to the student's. */
export const tracerFile = 'course-interview-tracer.ts';

/**
 * Rewrites a file to report to the tracer, which it imports as `$$`. The result holds every mutation
 * behind a switch, and behaves like the original while they're off.
 */
export function instrument(
  program: Program,
  mutations: readonly Mutation[],
  seed: number,
): { code: string; watches: Watch[] } {
  const instrumenter = new Instrumenter(program, mutations);
  return { code: instrumenter.run(seed), watches: instrumenter.watches };
}

class Instrumenter {
  readonly watches: Watch[] = [];
  private readonly byNode: Map<Node, number[]>;
  private readonly bySubject: Map<Node | undefined, number[]>;
  private readonly moduleState: Set<string>;

  constructor(
    private readonly program: Program,
    private readonly mutations: readonly Mutation[],
  ) {
    this.byNode = groupBy([...mutations.keys()], (id) => mutations[id]!.node);
    this.bySubject = groupBy([...mutations.keys()], (id) => mutations[id]!.subject);
    this.moduleState = findModuleState(program);
  }

  run(seed: number): string {
    const { nodes, functions } = this.program;
    const wrappers = functions.flatMap((each) => {
      if (!each.className && each.node.type !== 'FunctionDeclaration') return [];
      const name = each.className ? `${each.className}.prototype.${each.name}` : each.name;
      return `${name} = ${this.wrap(each, name)};`;
    });
    const classes = nodes.flatMap((node) =>
      node.type === 'ClassDeclaration' && node.id && this.program.isTopLevel(node)
        ? node.id.name
        : [],
    );
    const code = [
      `import { tracer as $$, console } from './${tracerFile}';`,
      `${this.rewrite(nodes[0]!)};`,
      ...wrappers,
      `$$.start(${seed}, [${classes}], [${this.mutations.flatMap(({ isBlunt }, id) => (isBlunt ? id : []))}]);`,
    ].join('\n');
    return exposePrivateNames(code);
  }

  private rewrite(node: AnyNode): string {
    let [code, start] = ['', node.start];
    for (const child of listChildren(node)) {
      code += this.program.text({ start, end: child.start }) + this.addProbes(child, node);
      start = child.end;
    }
    return code + this.program.text({ start, end: node.end });
  }

  private addProbes(node: AnyNode, parent: AnyNode): string {
    let code = this.rewrite(node);
    const isStatement = node.type.endsWith('Statement');
    if (this.bySubject.has(node)) code = ` $$.read(${code},[${this.bySubject.get(node)}])`;
    for (const id of this.byNode.get(node) ?? []) {
      const { replacement } = this.mutations[id]!;
      code = isStatement
        ? `if($$.step(${id})){${replacement}}else{${code}}`
        : ` $$.step(${id})?(${replacement}):${code}`;
    }
    if (this.byNode.has(node) && isStatement) code = `{${code}}`;
    else if (this.byNode.has(node) || (isOperand(node, parent) && !this.bySubject.has(node)))
      code = ` $$.read(${code})`;
    if (isReceiver(node, parent, this.program.parent(parent))) code = ` $$.spy(${code})`;
    if (isComparator(node, parent, this.program)) code = ` $$.comparator(${code})`;
    if (isLoop(parent) && 'body' in parent && parent.body === node) return `{$$.step();${code}}`;
    if (isFunction(parent) && parent.body === node && this.usesModuleState(node))
      return isStatement ? `{$$.abort();${code.slice(1)}` : `($$.abort(),${code})`;
    if (
      node.type === 'VariableDeclaration' &&
      parent.type === 'BlockStatement' &&
      this.program.isOwn(node)
    )
      return `${code};${node.declarations
        .flatMap(({ id }) => listBindings(id))
        .map((id) => `$$.watch(${this.addWatch('variable', id.name, id, parent)},()=>${id.name});`)
        .join('')}`;
    const named =
      parent.type === 'VariableDeclarator' &&
      this.program.functions.find((each) => each.node === node);
    return named ? this.wrap(named, code) : code;
  }

  private addWatch(type: Watch['type'], name: string, definition: Node, scope: Node): number {
    const line = lineOf(definition);
    const uses = listUses(this.program, name, scope).filter((use) => use !== line);
    return this.watches.push({ type, name, line, uses }) - 1;
  }

  private wrap(named: NamedFunction, code: string): string {
    const { name, node, className, isHelper, isProvided } = named;
    const info: FunctionInfo = {
      id: this.program.functions.indexOf(named),
      params: node.params.map((param, index) => {
        const id = param.type === 'AssignmentPattern' ? param.left : param;
        return id.type === 'Identifier' ? id.name : `arguments[${index}]`;
      }),
      isMethod: className !== undefined,
      mutations: this.mutations.flatMap(({ line }, id) =>
        this.program.findFunction(line) === named ? id : [],
      ),
      watch: isHelper ? this.addWatch('helper', name, node, this.program.nodes[0]!) : null,
    };
    return isProvided || node.generator || node.async
      ? code
      : `$$.wrap(${JSON.stringify(info)},${code})`;
  }

  private usesModuleState(body: Node): boolean {
    const names = this.program.text(body).match(/[\p{ID_Continue}$]+/gu) ?? [];
    return names.some((name) => this.moduleState.has(name));
  }
}

/** The tracer can't copy private fields, so they become public, with a letter in place of the `#`. */
function exposePrivateNames(code: string): string {
  const chars = code.split('');
  for (const { type, start } of tokenizer(code, { ecmaVersion: 'latest' }))
    if (type === tokTypes.privateId) chars[start] = 'ǂ';
  return chars.join('');
}

/** Returns whether someone who follows the code by hand needs this expression's value. */
function isOperand(node: AnyNode, parent: AnyNode): boolean {
  if (!/^(Identifier|(Member|Call|Chain)Expression)$/.test(node.type)) return false;
  if (parent.type === 'UnaryExpression') return !/delete|typeof/.test(parent.operator);
  if (parent.type === 'CallExpression') return parent.callee !== node;
  if (parent.type === 'ArrowFunctionExpression') return parent.body === node;
  if (parent.type === 'MemberExpression') return parent.computed && parent.property === node;
  return /^(Binary|Logical|Conditional|If|While|Switch|TemplateLiteral|Return)/.test(parent.type);
}

function isComparator(node: AnyNode, parent: AnyNode, program: Program): boolean {
  return (
    parent.type === 'CallExpression' &&
    parent.arguments[0] === node &&
    /\.(sort|toSorted)$/.test(program.text(parent.callee))
  );
}

/** Returns whether a node is the `f` of `f()` or the `a` of `a.f()`. */
function isReceiver(node: AnyNode, parent: AnyNode, grandparent: AnyNode | undefined): boolean {
  if (parent.type === 'CallExpression') return parent.callee === node && node.type === 'Identifier';
  if (parent.type !== 'MemberExpression' || parent.object !== node) return false;
  const isCalled = grandparent?.type === 'CallExpression' && grandparent.callee === parent;
  return isCalled && node.type !== 'Super' && !isOptional(node);
}
