import {
  contains,
  findAncestor,
  functionPattern,
  isCondition,
  type Node,
  parseSource,
  resolveVariable,
  splitAccess,
  splitCall,
  unwrap,
} from '../traps/syntax-tree.ts';
import { applyEdit, type LineEdit } from './line-edit.ts';
import { listMutations, type Mutation, type MutationKind, mutationScores } from './mutators.ts';
import { SourceLines } from './source-lines.ts';

/** A change to one line of a file. */
export interface Change {
  readonly kind: MutationKind;
  readonly edit: LineEdit;
  /** Higher if the change is more likely to need an understanding of the code around it. */
  readonly score: number;
  /** The offset of the enclosing function, which identifies it. */
  readonly functionStart: number;
  /** Returns the whole file with the change. */
  apply(): string;
  /** Returns the numbered lines that a student needs to see, without comments. */
  excerpt(): ReturnType<SourceLines['excerpt']>;
}

const maxLineLength = 140;
const bareExitPattern = /^\s*(break|continue|return)( (true|false|null|undefined|[^a-z]+))?;?$/;

/** Lists the changes worth trying in the lines of `code` that didn't come with the `stub`. */
export function listChanges(code: string, stub: string): Change[] {
  const file = parseSource(code.replace(/\r\n?/g, '\n'));
  const lines = new SourceLines(file);
  const isProvided = createProvidedCheck(stub);
  return file.nodes.flatMap(listMutations).flatMap((mutation) => {
    const { kind, node } = mutation;
    const edit = toLineEdit(mutation, lines);
    const enclosing = findFunction(node);
    if (!edit || !enclosing) return [];
    const line = edit.type === 'insert' ? edit.text : lines.text(edit.line);
    if (line.length > maxLineLength || givesAnswerAway(mutation, line, enclosing)) return [];
    // Every stub has a line such as `return false` somewhere, so judge one by the code around it.
    const isGeneric = edit.type === 'insert' || bareExitPattern.test(line);
    const surrounding = findAncestor(node, /^Block$/)?.parent ?? enclosing;
    if (isProvided(isGeneric ? surrounding.text : line, node)) return [];
    const isRepeated = edit.type === 'insert' || file.text.split(line.trim()).length > 2;
    return {
      kind,
      edit,
      score: mutationScores[kind] - rateExplicitness(line, isRepeated),
      functionStart: enclosing.from,
      apply: () => applyEdit(file.text, edit),
      excerpt: () => lines.excerpt([node, ...listContext(mutation)]),
    };
  });
}

/** Returns null if the code is laid out so that the mutation isn't a change to one line. */
function toLineEdit(mutation: Mutation, lines: SourceLines): LineEdit | null {
  const { node } = mutation;
  const line = lines.lastLineOf(node);
  if (mutation.type === 'insert') {
    if (!lines.hasOwnLines(node) || mutation.text.includes('\n')) return null;
    const [indent] = /^\s*/.exec(lines.text(lines.lineAt(node.from)))!;
    return { type: 'insert', line, text: indent + mutation.text };
  }
  if (node.text.includes('\n')) return null;
  if (mutation.type === 'move') {
    if (!lines.hasOwnLines(node) || !lines.hasOwnLines(mutation.above)) return null;
    return { type: 'move', line, text: lines.text(line), above: lines.lineAt(mutation.above.from) };
  }
  const text = lines.replace(node, mutation.text);
  return text ? { type: 'replace', line, text } : { type: 'delete', line };
}

const keywordPattern = /^(break|const|continue|else|false|if|let|null|return|this|true|undefined)$/;

/** Counts the different words in a line's names and strings. `podCount` has two. */
function countWords(line: string): number {
  return new Set(line.match(/[A-Za-z][a-z]+/g)?.filter((word) => !keywordPattern.test(word))).size;
}

/**
 * Rates how much a line says about its purpose. A single word such as `leader` is often enough for
 * someone who knows Kubernetes, unless the file has the same line in several places. A call names
 * its effect, and a condition spells out the input too.
 */
function rateExplicitness(line: string, isRepeated: boolean): number {
  const words = countWords(line);
  if (words === 0) return 0;
  const call = /\w\(/.test(line) ? 0.5 : 0;
  const condition = /\bif\b/.test(line) ? 1.5 : 0;
  return (isRepeated ? 0.5 : 2) + words / 3 + call + condition;
}

/** Lists the code that a student needs to see besides the changed statement. */
function listContext(mutation: Mutation): Node[] {
  const { node } = mutation;
  if (mutation.type === 'insert') return [node.parent!];
  const target = node.name === 'ExpressionStatement' ? findTarget(node.children[0]) : undefined;
  const reader =
    target && node.file.nodes.find((each) => !contains(node, each) && reads(each, target));
  return [...(mutation.type === 'move' ? [mutation.above] : []), ...(reader ? [reader] : [])];
}

/** Returns the name of the variable or property that an expression updates. */
function findTarget(expression: Node | undefined): Node | undefined {
  const { name, children = [] } = expression ?? {};
  let target = unwrap(
    name === 'CallExpression'
      ? splitCall(expression).object
      : children[name === 'UnaryExpression' ? 1 : 0],
  );
  while (splitAccess(target).index) target = unwrap(splitAccess(target).object);
  return target?.name === 'MemberExpression' ? target.children[1] : target;
}

/** Returns whether a node is a name whose value goes into a condition or into another variable. */
function isReader(node: Node): boolean {
  if (!/^(Variable|(Private)?Property)Name$/.test(node.name)) return false;
  let outer = node;
  for (; outer.parent && !/Statement$|Declaration$/.test(outer.name); outer = outer.parent)
    if (isCondition(outer)) return true;
  return outer.name === 'VariableDeclaration';
}

function reads(node: Node, target: Node): boolean {
  if (node.name !== target.name || node.text !== target.text || !isReader(node)) return false;
  return node.name !== 'VariableName' || resolveVariable(node) === resolveVariable(target);
}

/** Rules out loop headers, error checks, messages, constructors and one-statement functions. */
function givesAnswerAway({ type, node }: Mutation, line: string, enclosing: Node): boolean {
  const statement = node.name === 'IfStatement' ? node : findAncestor(node, /Statement$/);
  const [only, second] = enclosing.children.at(-1)!.children;
  return (
    /^\s*(for|while|constructor)\b|\b(throw|console)\b/.test(line) ||
    (line.match(/(['"`]).*?\1/g) ?? []).some((string) => /\w \w/.test(string)) ||
    (type === 'replace' &&
      statement?.name === 'IfStatement' &&
      /^\{?\s*throw\b/.test(statement.children[2]?.text ?? '')) ||
    getName(enclosing) === 'constructor' ||
    (!second && /^(Return|Expression)Statement$/.test(only?.name ?? ''))
  );
}

/** Finds the innermost enclosing function that has a block as its body. */
function findFunction(node: Node): Node | undefined {
  let found = findAncestor(node, functionPattern);
  while (found && found.children.at(-1)?.name !== 'Block')
    found = findAncestor(found, functionPattern);
  return found;
}

function getName({ children }: Node): string | undefined {
  return children.find(({ name }) => name.endsWith('Definition'))?.text;
}

/**
 * Creates a check for code that came with the stub, even if a formatter has rewritten it or it's a
 * finished function from another version of the stub.
 */
function createProvidedCheck(stub: string): (code: string, node: Node) => boolean {
  const squash = (text: string) => text.replace(/[\s;,'"()]/g, '');
  const functions = parseSource(stub).nodes.filter(({ name }) => name === 'FunctionDeclaration');
  const finished = new Set(
    functions.filter(({ text }) => !/NotImplemented|TODO/.test(text)).map(getName),
  );
  const provided = squash(stub);
  return (code, node) => {
    const declaration = findAncestor(node, /^FunctionDeclaration$/);
    if (declaration && finished.has(getName(declaration))) return true;
    return provided.includes(squash(code));
  };
}
