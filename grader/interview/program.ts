// Rewriting code needs an exact syntax tree, which Lezer's isn't. Unlike esbuild, Sucrase strips the
// types without moving a line or renaming a variable, so questions can quote its output.
import { type AnyNode, type Comment, type Function as FunctionNode, type Node, parse } from 'acorn';
import { transform } from 'sucrase';

/** A function or method at the top level of a file. */
export interface NamedFunction {
  readonly name: string;
  readonly node: FunctionNode;
  /** For a method, the name of its class. */
  readonly className?: string;
  /** True if the stub has it ready-made. */
  readonly isProvided: boolean;
  /** True if the stub doesn't have it at all. */
  readonly isHelper: boolean;
}

/** A student's file as JavaScript, with the line numbers of its TypeScript source. */
export class Program {
  readonly source: string;
  /** The JavaScript, with its comments blanked out. */
  readonly code: string;
  /** Every node, with parents before their children. */
  readonly nodes: AnyNode[] = [];
  readonly functions: readonly NamedFunction[];
  private readonly parents = new Map<Node, AnyNode | undefined>();
  private readonly unfinished = new Set<string>();
  private readonly stubCode: string;

  /** Throws SyntaxError, even for a few things that the grader accepts, such as decorators. */
  constructor(
    text: string,
    private readonly stub?: Program,
  ) {
    this.source = text.replace(/\r\n?/g, '\n');
    const { code } = transform(this.source.replace(/^\uFEFF?#!/, '//'), {
      transforms: ['typescript'],
      disableESTransforms: true,
    });
    const comments: Comment[] = [];
    const options = { locations: true, preserveParens: true, onComment: comments };
    this.add(parse(code, { ecmaVersion: 'latest', sourceType: 'module', ...options }));
    this.code = comments.reduce(blankOut, code);
    this.stubCode = squash(stub?.code ?? '');
    this.functions = this.nodes.filter(isFunction).flatMap((node) => {
      const named = this.findName(node);
      if (!named) return [];
      if (/NotImplemented|TODO/.test(code.slice(node.start, node.end)))
        this.unfinished.add(named.name);
      const isHelper = !stub?.functions.some(({ name }) => name === named.name);
      return {
        ...named,
        node,
        isHelper,
        isProvided: !isHelper && !stub?.unfinished.has(named.name),
      };
    });
  }

  text({ start, end }: Pick<Node, 'start' | 'end'>): string {
    return this.code.slice(start, end);
  }

  parent(node: Node): AnyNode | undefined {
    return this.parents.get(node);
  }

  /** Lists the nodes around a node, innermost first. */
  ancestors(node: Node): AnyNode[] {
    const parent = this.parent(node);
    return parent ? [parent, ...this.ancestors(parent)] : [];
  }

  findFunction(line: number): NamedFunction | undefined {
    return this.functions.find(({ node }) => lineOf(node) <= line && line <= node.loc!.end.line);
  }

  /** Returns whether a node is in a function and on a line that the student wrote. */
  isOwn(node: Node): boolean {
    if (!this.ancestors(node).some(isFunction) || this.findFunction(lineOf(node))?.isProvided)
      return false;
    const end = this.code.indexOf('\n', node.end);
    const lines = this.code.slice(node.start - node.loc!.start.column, end < 0 ? undefined : end);
    return !this.stubCode.includes(squash(lines));
  }

  /** Returns whether the stub has a field of this name, so that every student knows about it. */
  isStubField(name: string): boolean {
    return this.stub?.findField(name) !== undefined;
  }

  findField(name: string): Node | undefined {
    return this.nodes.find(
      (node) => node.type === 'PropertyDefinition' && this.text(node.key) === name,
    );
  }

  isTopLevel(node: Node): boolean {
    return this.ancestors(node).every(({ type }) => /^(Program|Export|VariableDecl)/.test(type));
  }

  private add(node: AnyNode, parent?: AnyNode): void {
    this.nodes.push(node);
    this.parents.set(node, parent);
    for (const child of listChildren(node)) this.add(child, node);
  }

  private findName(node: FunctionNode): { name: string; className?: string } | undefined {
    const [parent, , owner] = this.ancestors(node);
    if (this.isTopLevel(node)) {
      const id = parent?.type === 'VariableDeclarator' ? parent.id : node.id;
      return id ? { name: this.text(id) } : undefined;
    }
    if (parent?.type !== 'MethodDefinition' || parent.kind !== 'method') return undefined;
    if (parent.static || parent.computed || owner?.type !== 'ClassDeclaration') return undefined;
    if (!owner.id || !this.isTopLevel(owner)) return undefined;
    return { name: this.text(parent.key), className: owner.id.name };
  }
}

export function lineOf(node: Node): number {
  return node.loc!.start.line;
}

/** Lists a node's children in source order, without the implied key of a shorthand property. */
export function listChildren(node: AnyNode): AnyNode[] {
  if (node.type === 'Property' && node.shorthand) return [node.value];
  if (node.type.endsWith('Specifier')) return [];
  const children: AnyNode[] = Object.values(node)
    .flat()
    .filter((value) => value?.type);
  return children.sort((a, b) => a.start - b.start);
}

export function isFunction(node: AnyNode): node is AnyNode & FunctionNode {
  return node.type.includes('Function');
}

export function isLoop({ type }: Node): boolean {
  return /^(For|While|DoWhile)/.test(type);
}

function blankOut(code: string, { start, end }: Comment): string {
  return code.slice(0, start) + code.slice(start, end).replace(/[^\n]/g, ' ') + code.slice(end);
}

/** Removes whatever a formatter may change. */
function squash(code: string): string {
  return code.replace(/[\s;,'"()]/g, '');
}
