import type { AnyNode, BinaryExpression, CallExpression, LogicalExpression, Node } from 'acorn';
import { isFunction, lineOf, type Program } from './program.ts';

/** A small mistake that a programmer could make. */
export interface Mutation {
  readonly node: AnyNode;
  /** The code that replaces the node. */
  readonly replacement: string;
  /** The line of `before`. */
  readonly line: number;
  /** The part of the node that a person would say has changed. */
  readonly before: string;
  /** What that part becomes, or '' if it's left out. */
  readonly after: string;
  /** The expression whose value explains why the mistake matters. */
  readonly subject?: AnyNode;
  /** True if it's too blunt to base a question on. It still shows which other lines are fair answers. */
  readonly isBlunt?: boolean;
}

/** An instrumented file holds a copy of every replacement, and must stay within the size limit. */
const maxReplacementLength = 400;
const optionalMethods =
  /^(filter|sort|toSorted|reverse|toReversed|slice|trim|replace(All)?|to(Low|Upp)erCase)$/;
const confusedMethods = new Map(
  Object.entries({
    some: 'every',
    every: 'some',
    find: 'findLast',
    findLast: 'find',
    findIndex: 'findLastIndex',
    indexOf: 'lastIndexOf',
    lastIndexOf: 'indexOf',
    floor: 'ceil',
    ceil: 'floor',
    min: 'max',
    max: 'min',
    shift: 'pop',
    pop: 'shift',
    startsWith: 'includes',
    endsWith: 'includes',
  }),
);

/** Lists the mistakes that could be made in the lines that the student wrote. */
export function listMutations(program: Program): Mutation[] {
  return program.nodes
    .flatMap((node) => mutate(node, program))
    .filter(
      ({ node, replacement }) =>
        replacement.length <= maxReplacementLength &&
        // A loop in a replacement would escape the tracer's limit on steps.
        !/\b(for|while)\s*\(/.test(replacement) &&
        program.isOwn(node),
    );
}

/** Returns the whole file with the mistake in it. */
export function applyMutation({ code }: Program, { node, replacement }: Mutation): string {
  const text = node.type.endsWith('Statement') ? `{${replacement}}` : `(${replacement})`;
  return code.slice(0, node.start) + text + code.slice(node.end);
}

/** Returns the lines that a mistake changes, before and after. Each side is joined into one. */
export function diffMutation(program: Program, { node, replacement }: Mutation): string[] {
  const head = program.code.slice(node.start - node.loc!.start.column, node.start);
  const [tail] = program.code.slice(node.end).split('\n', 1);
  // Without the braces, an `if` would seem to take the next statement as its body.
  const nothing = program.parent(node)!.type === 'BlockStatement' ? '' : '{}';
  const split = (text: string) => (head + text + tail).split('\n').map((line) => line.trim());
  const [before, after] = [split(program.text(node)), split(replacement || nothing)];
  while (after.length > 1 && before[0] === after[0])
    for (const side of [before, after]) side.shift();
  return [before, after].map((lines) =>
    lines
      .join('\n')
      .replace(/\n(?=\.)/g, '')
      .replace(/\n+/g, ' '),
  );
}

function mutate(node: AnyNode, program: Program): Mutation[] {
  const replace = (target: AnyNode, after: string): Mutation => ({
    node: target,
    replacement: after,
    line: lineOf(target),
    before: program.text(target),
    after,
  });
  // Dropping all that a branch does is better explained by its condition.
  const drop = (): Mutation => ({
    ...replace(node, ''),
    isBlunt: isWholeBranch(node, program) || isInConstructor(node, program),
  });
  switch (node.type) {
    case 'IfStatement':
    case 'ConditionalExpression':
      return ['false', 'true'].map((value) => ({
        ...replace(node.test, value),
        subject: node.test,
        // People forget an early exit, but they don't make it unconditional.
        isBlunt: value === 'true' && isExit(node.consequent),
      }));
    case 'UnaryExpression':
      return node.operator === '!' && !isTest(node, program)
        ? [{ ...replace(node, program.text(node.argument)), isBlunt: true }]
        : [];
    case 'LogicalExpression':
      return dropOperands(node, program);
    case 'BinaryExpression':
      return mutateOperator(node, program);
    case 'CallExpression':
      return [...mutateCall(node, program), ...swapArguments(node, program)];
    case 'ExpressionStatement':
      return /^(console|super)\b/.test(program.text(node)) ? [] : [drop()];
    case 'ContinueStatement':
      return [replace(node, 'break;'), drop()];
    case 'BreakStatement':
      return [drop()];
    case 'ReturnStatement':
      return node.argument ? [] : [drop()];
    default:
      return [];
  }
}

function dropOperands(node: LogicalExpression, program: Program): Mutation[] {
  const drop = (subject: AnyNode, kept: Node): Mutation => ({
    node,
    subject,
    replacement: program.text(kept),
    line: lineOf(subject),
    before: program.text(subject),
    after: '',
  });
  const { left, right, operator } = node;
  if (operator === '??')
    return [
      { ...drop(right, left), before: `?? ${program.text(right)}`, subject: left },
      { ...drop(left, right), isBlunt: true },
    ];
  return left.type === 'LogicalExpression'
    ? [drop(right, left)]
    : [drop(right, left), drop(left, right)];
}

function mutateOperator(node: BinaryExpression, program: Program): Mutation[] {
  const { operator } = node;
  const [left, right] = [program.text(node.left), program.text(node.right)];
  const replace = (after: string): Mutation => ({
    node,
    subject: node,
    replacement: after,
    line: lineOf(node),
    before: program.text(node),
    after,
  });
  const invert = (opposite: string) => ({
    ...replace(`${left} ${opposite} ${right}`),
    isBlunt: true,
  });
  if (/^[<>]=?$/.test(operator)) {
    const moved = operator.endsWith('=') ? operator[0] : `${operator}=`;
    return [replace(`${left} ${moved} ${right}`), invert(operator[0] === '<' ? '>' : '<')];
  }
  if (/^[!=]==?$/.test(operator) && !isTest(node, program)) {
    const forced =
      program.parent(node)!.type === 'LogicalExpression'
        ? []
        : [replace('true'), { ...replace('false'), isBlunt: true }];
    return [...forced, invert((operator[0] === '!' ? '=' : '!') + operator.slice(1))];
  }
  if (operator === '-' && node.left.type === node.right.type)
    return [replace(`${right} - ${left}`)];
  return /^[-+*/%]$/.test(operator) ? [replace(left)] : [];
}

function mutateCall(node: CallExpression, program: Program): Mutation[] {
  const { callee } = node;
  if (callee.type !== 'MemberExpression' || callee.computed) return [];
  // Parentheses in the middle of an optional chain would stop it from short-circuiting.
  if (isOptional(node) && program.parent(node)!.type === 'MemberExpression') return [];
  const { object, property } = callee;
  const method = program.text(property);
  const rest = program.text({ start: property.end, end: node.end });
  const common = { node, subject: node, line: lineOf(property) };
  if (optionalMethods.test(method))
    return [
      { ...common, replacement: program.text(object), before: `.${method}${rest}`, after: '' },
    ];
  const after = confusedMethods.get(method);
  const head = program.text({ start: node.start, end: property.start });
  return after ? [{ ...common, replacement: head + after + rest, before: method, after }] : [];
}

/** Reverses a comparison such as `compare(a.key, b.key)`. */
function swapArguments(node: CallExpression, program: Program): Mutation[] {
  const [first, second, ...rest] = node.arguments.map((arg) => program.text(arg));
  const callee = program.text(node.callee);
  if (!second || !/^(compare|cmp|by[A-Z])\w*$/.test(callee)) return [];
  const after = `${callee}(${[second, first, ...rest].join(', ')})`;
  return [
    {
      node,
      replacement: after,
      line: lineOf(node),
      before: program.text(node),
      after,
      isBlunt: true,
    },
  ];
}

function isExit(node: AnyNode): boolean {
  return node.type === 'BlockStatement'
    ? node.body.some(isExit)
    : /^(Return|Throw|Break|Continue)/.test(node.type);
}

function isWholeBranch(node: Node, program: Program): boolean {
  const parent = program.parent(node)!;
  if (parent.type === 'BlockStatement')
    return parent.body.length === 1 && isWholeBranch(parent, program);
  return parent.type === 'IfStatement' && !parent.alternate;
}

function isInConstructor(node: Node, program: Program): boolean {
  const method = program.parent(program.ancestors(node).find(isFunction) ?? node);
  return method?.type === 'MethodDefinition' && method.kind === 'constructor';
}

function isTest(node: Node, program: Program): boolean {
  const parent = program.parent(node)!;
  return 'test' in parent && parent.test === node;
}

/** Returns whether a chain of accesses and calls has a `?.` in it. */
export function isOptional(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || isOptional(node.object);
  return node.type === 'CallExpression' && (node.optional || isOptional(node.callee));
}
