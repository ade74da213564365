import { msg } from '../../text/messages.ts';
import {
  findAncestor,
  findChild,
  findInitializer,
  functionPattern,
  getName,
  getStatement,
  isCondition,
  listDescendants,
  listUses,
  type Node,
  resolveVariable,
  splitAccess,
  splitCall,
} from '../syntax/syntax-tree.ts';
import type { Symptoms } from '../verdict/symptoms.ts';
import { shows } from './evidence.ts';
import { inferType, is, isNullable, isOption } from './infer-type.ts';
import type { Rule } from './rule.ts';

const emptyMessage = msg(
  "An empty collection is truthy, so this doesn't test for emptiness. Compare `items.length`, `map.size` or `Object.keys(object).length` with 0.",
);

/** Traps in which values count as true. Most of this code also makes a harmless guard. */
export const truthinessRules: readonly Rule[] = [
  {
    name: 'no-truthy-result',
    on: /^(VariableName|Member|Call)/,
    test: (node) => testsForEmptiness(node) && isComputed(node),
    evidence: shows(showsEmptyResult),
    message: emptyMessage,
  },
  {
    name: 'no-truthy-input',
    on: /^(VariableName|Member)/,
    test: (node) => testsForEmptiness(node) && !isComputed(node) && !isRedundantGuard(node),
    evidence: shows(showsEmptyInput),
    message: emptyMessage,
  },
  {
    name: 'prefer-nullish-coalescing',
    on: /^Binary/,
    test: ({ children: [left, operator, right] }) =>
      operator?.text === '||' &&
      inferType(left) === 'number | undefined' &&
      /^([1-9]\d*|Infinity)$/.test(right?.text ?? '') &&
      !/limit/i.test(left!.text),
    evidence: shows((symptoms, node) => showsZero(symptoms, node.children[0]!)),
    message: msg('`||` replaces 0 as well as a missing value. Write `??` to keep 0.'),
  },
  {
    name: 'no-falsy-zero',
    on: /^(VariableName|Member)/,
    test: (node) =>
      isCondition(node) &&
      is(node, 'number') &&
      isNullable(node) &&
      // In etcd's options, 0 does mean that the option isn't set.
      !isOption(node) &&
      !handlesZero(node),
    evidence: shows(showsZero),
    message: msg(
      'This condition treats 0 like a missing value. If 0 is valid here, test with `== null` or `!= null`.',
    ),
  },
];

/** Detects a collection that's used as a condition, in a function that never checks its size. */
function testsForEmptiness(node: Node): boolean {
  const [left, operator, right] = node.parent!.children;
  const hasFallback =
    left === node &&
    operator?.text === '||' &&
    !isCondition(node) &&
    !/^\(?(\[\]|\{\}|new |null|undefined)/.test(right?.text ?? '');
  if (!isCondition(node) && !hasFallback) return false;
  const isCollection =
    is(node, 'array', 'map', 'set') ||
    /^(Readonly<)?Record</.test(inferType(node)) ||
    (inferType(node) === '' && /[^us]s$/.test(node.text));
  const checksSize = ({ parent }: Node) =>
    (/^(length|size)$/.test(splitAccess(parent).property) &&
      parent!.parent?.children[1]?.name !== 'ArithOp' &&
      !findAncestor(parent!, /^(ForSpec|Property)$/)) ||
    splitCall(parent?.parent).callee === 'Object.keys';
  const guardsAccess = (use: Node) =>
    use.from > node.from &&
    node.parent!.name === 'BinaryExpression' &&
    getStatement(use) === getStatement(node);
  return isCollection && !listUses(node).some((use) => checksSize(use) || guardsAccess(use));
}

/** Returns whether the function has just built this collection, so that it can't be missing. */
function isComputed(node: Node): boolean {
  const value = findInitializer(node) ?? node;
  const isBuilt =
    /^(Array|New)Expression$/.test(value.name) ||
    /^(filter|map|flatMap|sort|toSorted|slice|keys|values)$/.test(splitCall(value).property) ||
    getName(value) === 'kvs';
  return isBuilt && !isNullable(node) && !/^[^(]*\?\./.test(value.text) && !isRedundantGuard(node);
}

/** Detects a guard that has the same result as going on with an empty collection. */
function isRedundantGuard(node: Node): boolean {
  const statement = getStatement(node);
  if (node.parent?.name === 'ConditionalExpression')
    return /: (\[\]|\{\}|0)$/.test(node.parent.text);
  if (statement.name !== 'IfStatement') return false;
  const body = statement.children[2]?.text.replace(/\/\/.*/g, '').replace(/^\{\s*/, '') ?? '';
  const methods = listUses(node).map(({ parent }) => splitAccess(parent).property);
  if (node.parent?.name !== 'UnaryExpression') return /^for\b|^[\w.]+\.forEach/.test(body);
  if (body.startsWith('return true')) return methods.includes('every');
  if (body.startsWith('return false')) return !methods.includes('every');
  if (/^(return (\[\]|\{\}|0)|continue)/.test(body)) return !isStoredAsField(node);
  return body.startsWith(`${node.text} = `) && /^\S+ = (\[\]|\{\}|new )/.test(body);
}

/** Returns whether a collection is stored as a field, where an empty one would be visible. */
function isStoredAsField(node: Node): boolean {
  return listDescendants(findAncestor(node, functionPattern)).some(
    ({ name, children }) => name === 'Property' && children.at(-1)?.text === node.text,
  );
}

/** Matches a test's own words for an empty collection, since not every suite prints its input. */
const emptinessPattern = /\b(empty|no|none|nothing|missing|neither|without)\b/i;

/** Returns whether the failure is what skipping this test for emptiness would cause. */
function showsEmptyResult(symptoms: Symptoms, node: Node): boolean {
  const { description, error, code, expected, received, hasOwnCause } = symptoms;
  if (/undefined|empty array/.test(error) && code)
    return !!findAncestor(node, functionPattern)?.text.includes(code.split('\n')[0]!.trim());
  // Only the negated form makes sense as a guard against a missing value.
  if (node.parent?.name !== 'UnaryExpression') return !hasOwnCause;

  const { text } = getStatement(node);
  if (text.includes('throw '))
    return (expected.match(/[A-Z]\w+/g) ?? []).some((name) => text.includes(name));
  // An empty list in place of a full one has another cause.
  if (showsEmpty(received, node) && !expected.includes(`${getName(node)}: `)) return true;
  const result = /^if ?\(!.*\)[\s{]*return (null|undefined)\b/.exec(text)?.[1];
  if (result) return expected === result;
  const onlyLeaves = /^if ?\(!\w+\)[\s{]*(return|break)[\s;}]*$/.test(text);
  return onlyLeaves ? emptinessPattern.test(description) : !hasOwnCause;
}

/** Detects `pods: []` in a printed value, or `pods []` in a suite's prose. */
function showsEmpty(text: string, node: Node): boolean {
  return [': []', ': {}', ' []'].some((empty) => text.includes(getName(node) + empty));
}

function showsEmptyInput(symptoms: Symptoms, node: Node): boolean {
  const { description, calls, called, expected, received } = symptoms;
  // The empty collection on the screen may be the one that this guard returned.
  if (showsEmpty(getStatement(node).text, node)) return false;
  const field = `${getName(node)}: `;
  if (showsEmpty(`${calls} ${received}`, node) && !expected.includes(field)) return true;
  // A field that's never missing makes the condition constant, so the suite's words are enough.
  if (node.name === 'MemberExpression' && is(node, 'array') && !isNullable(node))
    return !calls.includes(field) && emptinessPattern.test(description);
  const parameters = resolveVariable(node)?.parent;
  const name = findChild(parameters?.parent, 'VariableDefinition')?.text;
  if (parameters?.name !== 'ParamList' || name !== called.at(-1)) return false;
  const args = calls.slice(calls.lastIndexOf(`${name}(`)).split(' -> ')[0]!;
  const position = parameters.children
    .filter((each) => each.name === 'VariableDefinition')
    .findIndex(({ text }) => text === node.text);
  return (
    (position === 0 ? /^\w+\((\[\]|\{\})/ : /, (\[\]|\{\})[,)]/).test(args) &&
    !getStatement(node).text.includes('throw ')
  );
}

/** Detects a condition that has the same result for 0 either way, such as `x ? x : 0` or `x && x > 0`. */
function handlesZero(node: Node): boolean {
  const { text } = getStatement(node);
  return (
    /[:=>] 0\b|return 0\b/.test(text) ||
    splitAccess(findInitializer(node) ?? node).index !== undefined
  );
}

/** Returns whether the failure shows that this value, or a field that's assigned to it, was 0. */
function showsZero({ calls, description }: Symptoms, node: Node): boolean {
  const assigned = listUses(node).flatMap(({ parent }) =>
    parent?.name === 'AssignmentExpression' ? parent.children.slice(2) : [],
  );
  const names = [node, findInitializer(node) ?? node, ...assigned].map(getName);
  const zeros = [...`${calls} ${description}`.matchAll(/(\w+):? 0(?!\.?\w)/g)].map(
    ([, name]) => name!,
  );
  return (
    zeros.some((name) => names.includes(name)) ||
    (/\b(0|zero)\b/.test(description) &&
      names.some((name) => description.split(/\W+/).includes(name) || name === 'replicas'))
  );
}
