import { parser } from '@lezer/javascript';

/** A node of Lezer's tree, without punctuation and comments, so that children can be destructured. */
export interface Node {
  readonly name: string;
  readonly text: string;
  readonly from: number;
  readonly parent: Node | undefined;
  readonly children: Node[];
  readonly file: SourceFile;
}

export interface SourceFile {
  readonly text: string;
  /** Every node in source order, including comments. */
  readonly nodes: Node[];
  /** The variables, properties and types that the file defines, by name. */
  readonly definitions: Map<string, Node[]>;
}

/** Parses TypeScript. Lezer misreads some valid code, so any node may lack its usual children. */
export function parseSource(text: string): SourceFile {
  const file: SourceFile = { text, nodes: [], definitions: new Map() };
  let parent: Node | undefined;
  parser
    .configure({ dialect: 'ts' })
    .parse(text)
    .iterate({
      enter: ({ name, from, to }) => {
        if (/^[()[\]{},;:.?]+$/.test(name)) return false;
        const node: Node = { name, text: text.slice(from, to), from, parent, children: [], file };
        file.nodes.push(node);
        if (!name.endsWith('Comment')) parent?.children.push(node);
        if (name.endsWith('Definition'))
          file.definitions.set(node.text, [...listDefinitions(node), node]);
        parent = node;
        return true;
      },
      leave: () => {
        parent = parent?.parent;
      },
    });
  return file;
}

/** Lists everything in the file that has this identifier's name, whatever its scope. */
export function listDefinitions({ file, text }: Node): Node[] {
  return file.definitions.get(text) ?? [];
}

export function findAncestor(node: Node, pattern: RegExp): Node | undefined {
  let { parent } = node;
  while (parent && !pattern.test(parent.name)) parent = parent.parent;
  return parent;
}

export function findChild(node: Node | undefined, name: string): Node | undefined {
  return node?.children.find((child) => child.name === name);
}

export function listDescendants(node: Node | undefined): Node[] {
  return node ? [node, ...node.children.flatMap(listDescendants)] : [];
}

export function contains(outer: Node | undefined, inner: Node): boolean {
  return !!outer && outer.from <= inner.from && inner.from < outer.from + outer.text.length;
}

export const functionPattern =
  /^(ArrowFunction|Function(Declaration|Expression)|MethodDeclaration)$/;

/** Finds the definition of a variable in the innermost scope that has one. */
export function resolveVariable(node: Node): Node | undefined {
  const getScope = (definition: Node) =>
    findAncestor(
      definition.parent?.name === 'FunctionDeclaration' ? definition.parent : definition,
      /^(Script|Block|ForStatement|CatchClause|Property)$|Function|Method|Signature/,
    );
  return listDefinitions(node)
    .filter((each) => each.name === 'VariableDefinition' && contains(getScope(each), node))
    .sort((a, b) => getScope(a)!.text.length - getScope(b)!.text.length)[0];
}

/** Strips parentheses and non-null assertions. */
export function unwrap(node: Node | undefined): Node | undefined {
  const isAssertion = node?.name === 'PostfixExpression' && node.text.endsWith('!');
  return isAssertion || node?.name === 'ParenthesizedExpression' ? unwrap(node.children[0]) : node;
}

interface Access {
  readonly object?: Node | undefined;
  /** The name after the dot, or '' if there is none. */
  readonly property: string;
  /** The expression in brackets. */
  readonly index?: Node | undefined;
}

/** Splits `object.property` or `object[index]`. Any other node has none of these parts. */
export function splitAccess(node: Node | undefined): Access {
  const [object, key] = node?.name === 'MemberExpression' ? node.children : [];
  return key?.name.endsWith('PropertyName')
    ? { object, property: key.text }
    : { object, property: '', index: key };
}

/** Splits `object.property(args)` or `callee(args)`. */
export function splitCall(node: Node | undefined): Access & { callee: string; args: Node[] } {
  const [callee, list] = node?.name === 'CallExpression' ? node.children : [];
  return { ...splitAccess(callee), callee: callee?.text ?? '', args: list?.children ?? [] };
}

/** Lists the expressions that a function returns. */
export function listResults(node: Node | undefined): Node[] {
  const body = node && functionPattern.test(node.name) ? node.children.at(-1) : undefined;
  if (body?.name !== 'Block') return body ? [body] : [];
  return listDescendants(body)
    .filter(
      (each) => each.name === 'ReturnStatement' && findAncestor(each, functionPattern) === node,
    )
    .flatMap(({ children }) => children.slice(1, 2));
}

/** Returns whether an expression is only tested for being truthy. */
export function isCondition(node: Node): boolean {
  const { parent } = node;
  if (!parent) return false;
  const [first, second] = parent.children;
  if (parent.name === 'UnaryExpression') return first?.text === '!';
  if (parent.name === 'ConditionalExpression') return first === node;
  if (parent.name === 'BinaryExpression')
    return /^(&&|\|\|)$/.test(second?.text ?? '') && isCondition(parent);
  if (parent.name === 'ParenthesizedExpression') return isCondition(parent);
  if (parent.name === 'ArrowFunction')
    return /^(filter|find\w*|some|every)$/.test(splitCall(parent.parent?.parent).property);
  return /^(If|While|Do)Statement$/.test(parent.name);
}

/** Returns the number of the line that contains an offset. */
export function getLine({ text }: SourceFile, offset: number): number {
  return text.slice(0, offset).split('\n').length;
}

export function getStatement(node: Node): Node {
  return findAncestor(node, /Statement|Declaration/) ?? node;
}

/** Returns a variable's name, or the last name in `a.b.c`. */
export function getName(node: Node): string {
  return splitAccess(unwrap(node)).property || node.text;
}

const usesByScope = new WeakMap<Node, Map<string, Node[]>>();

/** Lists the occurrences of an expression, by default in its function. `a?.b` and `a!.b` count as `a.b`. */
export function listUses(
  node: Node,
  scope: Node | undefined = findAncestor(node, /^(Function|Method)Declaration$|^Script$/),
): Node[] {
  const normalize = ({ text }: Node) => text.replace(/[?!]\./g, '.');
  if (!scope) return [];
  if (!usesByScope.has(scope)) {
    const uses = new Map<string, Node[]>();
    for (const each of listDescendants(scope)) {
      if (/^(VariableName|(Member|Call)Expression)$/.test(each.name))
        uses.set(normalize(each), [...(uses.get(normalize(each)) ?? []), each]);
    }
    usesByScope.set(scope, uses);
  }
  return usesByScope.get(scope)!.get(normalize(node)) ?? [];
}

/** Finds the expression that a variable is declared with. */
export function findInitializer(node: Node | undefined): Node | undefined {
  const definition = node?.name === 'VariableName' ? resolveVariable(node) : undefined;
  if (definition?.parent?.name !== 'VariableDeclaration') return undefined;
  const [next, value] = definition.parent.children.filter(
    ({ name, from }) => from > definition.from && name !== 'TypeAnnotation',
  );
  return next?.name === 'Equals' ? unwrap(value) : undefined;
}
