// Finds small changes to a student's code that could make good interview questions. A question is
// good if the changed line doesn't answer it, so the best changes take effect on some other line.
import { groupBy } from '../../platform/index.ts';
import {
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
import { SourceLines } from './source-lines.ts';

/** A change to one line of a file. */
export interface Change {
  /** The line's number, starting at 1. */
  readonly line: number;
  /** The line after the change, without comments. Empty if it's deleted. */
  readonly after: string;
  /** Higher if the change is more likely to need an understanding of the code around it. */
  readonly score: number;
  /** The offset of the enclosing function, which identifies it. */
  readonly functionStart: number;
  /** Returns the whole file with the change. */
  apply(): string;
  /** Returns the numbered lines that a student needs to see, without comments. */
  excerpt(): ReturnType<SourceLines['excerpt']>;
}

interface Edit {
  readonly node: Node;
  readonly replacement: string;
  readonly score: number;
  /** Where the code makes a decision with the value that `node` updates. */
  readonly reader?: Node | undefined;
}

/** Below this score, the line usually gives the answer away. */
const minScore = 0.4;
const maxLineLength = 140;

/** Lists the changes worth trying in the lines of `code` that didn't come with the `stub`. */
export function listChanges(code: string, stub: string): Change[] {
  const file = parseSource(code.replace(/\r\n?/g, '\n'));
  const lines = new SourceLines(file);
  const isProvided = createProvidedCheck(stub);
  const readers = groupBy(file.nodes.filter(isReader), ({ text }) => text);
  const edits = file.nodes.flatMap((node) => [
    ...moveBoundary(node),
    ...dropOperand(node),
    ...dropStatement(node, readers),
  ]);
  return edits.flatMap(({ node, replacement, score: base, reader }) => {
    const line = lines.lineAt(node.from);
    const before = lines.text(line);
    const enclosing = findFunction(node);
    if (!enclosing || node.text.includes('\n') || before.length > maxLineLength) return [];
    if (isProvided(before, node) || givesAnswerAway(node, before, enclosing)) return [];
    const score = base - rateExplicitness(before);
    if (score < minScore) return [];
    const end = node.from + node.text.length;
    return {
      line,
      score,
      after: lines.replace(node, replacement),
      functionStart: enclosing.from,
      apply: () => file.text.slice(0, node.from) + replacement + file.text.slice(end),
      excerpt: () => lines.excerpt(reader ? [node, reader] : [node]),
    };
  });
}

/** Strings, field names and long lines tend to spell out the case that a line handles. */
function rateExplicitness(line: string): number {
  const fields = line.match(/(?<!\bthis|\.)\.[a-z]\w*\b(?!\()/g) ?? [];
  return (
    (/['"`]/.test(line) ? 0.75 : 0) + Math.min(fields.length, 2) / 4 + line.trim().length / 150
  );
}

/** Turns `<` into `<=`, and so on. */
function moveBoundary(node: Node): Edit[] {
  const [left, operator, right] = node.name === 'BinaryExpression' ? node.children : [];
  if (!left || !operator || !right || !/^[<>]=?$/.test(operator.text)) return [];
  const moved = operator.text.endsWith('=') ? operator.text[0] : `${operator.text}=`;
  const hasLiteral = [left, right].some(({ name }) => name === 'Number');
  const score = 3.5 - (hasLiteral ? 1 : 0) - (showsConsequence(node) ? 1.25 : 0);
  return [{ node, replacement: `${left.text} ${moved} ${right.text}`, score }];
}

/** Turns `a && b` or `a || b` into `a`, and into `b`. */
function dropOperand(node: Node): Edit[] {
  const [left, operator, right] = node.name === 'BinaryExpression' ? node.children : [];
  if (!left || !right || !/^(&&|\|\|)$/.test(operator?.text ?? '')) return [];
  const createEdit = (dropped: Node, kept: Node): Edit[] => {
    const subject = dropped.text.replace(/^!|\s*[!=]==?\s*(undefined|null)$/g, '');
    // Without a check for a missing value, the code just crashes.
    if (kept.text.includes(subject)) return [];
    const isVariable = /^!?(this\.)?#?\w+$/.test(dropped.text);
    const score = 2.25 + (isVariable ? 0.5 : 0) - (showsConsequence(node) ? 0.75 : 0);
    return [{ node, replacement: kept.text, score }];
  };
  return [...createEdit(left, right), ...createEdit(right, left)];
}

/** Deletes a jump or an update, along with an `if` on the same line. */
function dropStatement(node: Node, readers: ReadonlyMap<string, readonly Node[]>): Edit[] {
  if (node.parent?.name !== 'Block') return [];
  const isGuarded = node.name === 'IfStatement' && node.children.length === 3;
  const statement = isGuarded ? node.children[2]! : node;
  if (isJump(statement)) return [{ node, replacement: '', score: isGuarded ? 2.5 : 3.5 }];
  // Such a loop may depend on the update to end.
  if (statement.name !== 'ExpressionStatement' || findAncestor(node, /^(While|Do)Statement$/))
    return [];
  // Without a default, the code just crashes.
  if (statement.text.includes('??=')) return [];
  const target = findTarget(statement.children[0]);
  const reader = readers.get(target?.text ?? '')?.find((each) => readsUpdate(each, target!, node));
  // Code that cleans up or runs conditionally matters in few cases, which take thought to find.
  const isRare =
    /\.(clear|pop|shift|sort)\(|= (0|false|null|undefined)\b/.test(statement.text) ||
    node.parent.parent?.name === 'IfStatement';
  // The name of a called function often says what will be missing.
  const hasCall = /\b(?!(add|set|push|clear|pop|shift|sort|min|max)\()\w+\(/.test(statement.text);
  const score = (reader ? 4 : 2.5) + (isRare ? 0.5 : 0) - (isGuarded || hasCall ? 0.75 : 0);
  return [{ node, replacement: '', score, reader }];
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

function readsUpdate(reader: Node, target: Node, statement: Node): boolean {
  if (reader.name !== target.name || findAncestor(reader, /Statement$/) === statement) return false;
  return reader.name !== 'VariableName' || resolveVariable(reader) === resolveVariable(target);
}

function isJump({ text }: Node): boolean {
  return /^(continue|break|return);?$/.test(text);
}

/** Returns whether the statement around a condition also shows what the condition leads to. */
function showsConsequence(node: Node): boolean {
  const statement = findAncestor(node, /Statement$|^VariableDeclaration$/);
  if (statement?.name !== 'IfStatement') return statement?.name === 'ReturnStatement';
  const body = statement.children[2];
  return (
    !!body &&
    !isJump(body) &&
    !statement.text.slice(0, body.from - statement.from + 2).includes('\n')
  );
}

/** Rules out loop headers, error checks, messages, constructors and one-statement functions. */
function givesAnswerAway(node: Node, line: string, enclosing: Node): boolean {
  const statement = node.name === 'IfStatement' ? node : findAncestor(node, /Statement$/);
  const [only, second] = enclosing.children.at(-1)!.children;
  return (
    /^\s*(for|while|constructor)\b|\b(throw|console)\b/.test(line) ||
    (line.match(/(['"`]).*?\1/g) ?? []).some((string) => /\w \w/.test(string)) ||
    (statement?.name === 'IfStatement' &&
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
function createProvidedCheck(stub: string): (line: string, node: Node) => boolean {
  const squash = (text: string) => text.replace(/[\s;,'"()]/g, '');
  const functions = parseSource(stub).nodes.filter(({ name }) => name === 'FunctionDeclaration');
  const finished = new Set(
    functions.filter(({ text }) => !/NotImplemented|TODO/.test(text)).map(getName),
  );
  const provided = squash(stub);
  return (line, node) => {
    const declaration = findAncestor(node, /^FunctionDeclaration$/);
    if (declaration && finished.has(getName(declaration))) return true;
    // Every stub has jumps somewhere, so judge a jump by the statement around it.
    return provided.includes(squash(isJump(node) ? node.parent!.parent!.text : line));
  };
}
