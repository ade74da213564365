import { msg } from '../../text/messages.ts';
import {
  findAncestor,
  findChild,
  functionPattern,
  isCondition,
  listUses,
  type Node,
  resolveVariable,
  splitAccess,
  splitCall,
} from '../syntax/syntax-tree.ts';
import { alwaysThrows, neverRight, throws } from './evidence.ts';
import { inferElementType, is, isNullable, isOption } from './infer-type.ts';
import type { Rule } from './rule.ts';

/** Traps in calling functions. */
export const callRules: readonly Rule[] = [
  {
    name: 'require-min-max-spread',
    on: /^Call/,
    test: (node) =>
      /^Math\.(min|max)$/.test(splitCall(node).callee) &&
      is(splitCall(node).args[0], 'array', 'set', 'iterator') &&
      splitCall(node).callee,
    evidence: neverRight,
    message: msg(
      '`{fix}` takes separate numbers, and returns `NaN` for a list of them. Spread it: `{fix}(...numbers)`.',
    ),
  },
  {
    name: 'no-min-max-key',
    on: /^Call/,
    test: (node) =>
      /^Math\.(min|max)$/.test(splitCall(node).callee) &&
      is(splitCall(node).args.at(-1), 'function') &&
      (splitCall(node).property === 'min' ? 'key(a) - key(b)' : 'key(b) - key(a)'),
    evidence: neverRight,
    message: msg(
      '`Math.min` and `Math.max` take no key function. Write `items.toSorted((a, b) => {fix})[0]`.',
    ),
  },
  {
    name: 'no-unused-copy',
    on: /^ExpressionStatement/,
    test: ({ children: [call] }) => {
      const { object, property } = splitCall(call);
      return (
        /^(concat|filter|slice|to(Sorted|Reversed|Spliced|LowerCase|UpperCase)|trim\w*|replace\w*)$/.test(
          property,
        ) &&
        (is(object, 'array', 'string') || /^(concat|toSorted)$/.test(property)) &&
        property
      );
    },
    evidence: neverRight,
    message: msg(
      '`{fix}` returns a new value and leaves the original unchanged. Assign the result: `x = x.{fix}(...)`.',
    ),
  },
  {
    name: 'no-push-result',
    on: /^Call/,
    test: (node) => {
      if (splitCall(node).property !== 'push') return false;
      const { name, text } = node.parent!;
      if (name !== 'ReturnStatement')
        return (
          /^(AssignmentExpression|VariableDeclaration|ArgList)$/.test(name) &&
          !/^[^=]*(\bn|len|length|count|size) =/i.test(text)
        );
      const callback = findAncestor(node, functionPattern);
      return (
        findChild(callback, 'TypeAnnotation')?.text.endsWith(']') ||
        splitCall(callback?.parent?.parent).property === 'reduce'
      );
    },
    evidence: neverRight,
    message: msg(
      '`push` changes the array and returns its new length, not the array. Call it on a line of its own, or write `[...items, item]`.',
    ),
  },
  {
    name: 'require-push-spread',
    on: /^Call/,
    test: (node) => {
      const { object, property, args } = splitCall(node);
      return (
        property === 'push' &&
        is(args[0], 'array') &&
        !/^(any|unknown|)$/.test(inferElementType(object)) &&
        inferElementType(object) === inferElementType(args[0])
      );
    },
    evidence: neverRight,
    message: msg('This adds the whole array as one element. Spread it: `items.push(...others)`.'),
  },
  {
    name: 'no-index-as-condition',
    on: /^Call/,
    test: (node) => /^(indexOf|findIndex)$/.test(splitCall(node).property) && isCondition(node),
    evidence: neverRight,
    message: msg(
      'This returns -1 (truthy) for no match, and 0 (falsy) for the first element. Use `includes` or `some`.',
    ),
  },
  {
    name: 'no-pop-argument',
    on: /^Call/,
    test: (node) =>
      splitCall(node).property === 'pop' &&
      !/^$|- ?1$/.test(splitCall(node).args[0]?.text ?? '') &&
      is(splitCall(node).object, 'array'),
    evidence: neverRight,
    message: msg(
      '`pop` ignores its argument and removes the last element. Write `shift()` for the first, or `splice(index, 1)`.',
    ),
  },
  {
    name: 'require-splice-count',
    on: /^ExpressionStatement/,
    test: ({ text }) =>
      /^[\w.#]+\.splice\((i|idx|index|[\w.#]+\.indexOf\([^()]*\))\);?$/.test(text) &&
      // Truncating is what one does to a log.
      !/(log|entries|history)\.splice/i.test(text),
    evidence: neverRight,
    message: msg(
      'With one argument, `splice` removes everything from that index on. Write `splice(index, 1)`.',
    ),
  },
  {
    name: 'no-get-fallback',
    on: /^Call/,
    test: (node) =>
      splitCall(node).property === 'get' &&
      splitCall(node).args[1] &&
      is(splitCall(node).object, 'map') &&
      !/^(\?\?|\|\|)$/.test(node.parent?.children[1]?.text ?? '') &&
      !/^(null|undefined)$/.test(splitCall(node).args[1]!.text),
    evidence: neverRight,
    message: msg('`get` ignores a second argument. Write `map.get(key) ?? fallback`.'),
  },
  {
    name: 'no-comma-ok',
    on: /^VariableDeclaration/,
    test: ({ text }) => /^\w+ \[\w*, (ok|found|exists)\] = [\w.#]+(\.get\(|\[)/.test(text),
    evidence: neverRight,
    message: msg(
      'A lookup returns just the value, or `undefined` if the key is missing. Assign it to one variable, and compare that with `undefined`.',
    ),
  },
  {
    name: 'no-error-result',
    on: /^VariableDeclaration/,
    test: ({ text }) => /^\w+ \[\w*, err(or)?\] = [\w.#]+\(/.test(text),
    evidence: throws(() => 'not iterable'),
    message: msg(
      'A function returns just its result, and throws its error. Write `try { ... } catch (error) { ... }`.',
    ),
  },
  {
    name: 'no-shared-fill',
    on: /^Call/,
    test: (node) =>
      splitCall(node).property === 'fill' &&
      /^(Array|Object|New)Expression$/.test(splitCall(node).args[0]?.name ?? ''),
    evidence: neverRight,
    message: msg(
      '`fill` puts the very same object in every position. Write `Array.from({ length: n }, () => [])`.',
    ),
  },
  {
    name: 'valid-split',
    on: /^Call/,
    test: ({ text, parent }) =>
      /\.split\((['"].{1,2}['"], 1)?\)$/.test(text) &&
      parent?.name !== 'MemberExpression' &&
      !/^\w+ \[\w+\] =/.test(parent!.text),
    evidence: neverRight,
    message: msg(
      '`split` needs a separator, and its limit discards the rest of the string. To split once, use `indexOf` and `slice`.',
    ),
  },
  {
    name: 'no-uncalled-function',
    on: /^(Member|VariableName)/,
    test: (node) => {
      const { object, property } = splitAccess(node);
      const isFunction =
        (is(node, 'function') && !isNullable(node) && (!object || object.text === 'this')) ||
        /^(toLowerCase|toUpperCase|trim|pop|shift|sort|reverse|hasSynced)$/.test(property) ||
        /(clock|Date)\.now$/.test(node.text) ||
        (is(object, 'map', 'set') && /^(keys|values|entries|clear)$/.test(property));
      return (
        isFunction &&
        // `if (callback) callback()` is a guard, and `handler !== other` compares two functions.
        !isGuardOrIdentity(node) &&
        (isCondition(node) ||
          /^(ExpressionStatement|ForOfSpec)$/.test(node.parent?.name ?? '') ||
          /^(Arith|Compare)Op$/.test(node.parent?.children[1]?.name ?? '')) &&
        (property || node.text)
      );
    },
    evidence: neverRight,
    message: msg(
      'Without parentheses, this is the function itself, and it never runs. Call it: `{fix}(...)`.',
    ),
  },
  {
    name: 'no-keyword-argument',
    on: /^ArgList/,
    test: (node) =>
      findChild(findChild(node, 'AssignmentExpression'), 'Equals') &&
      !resolveVariable(findChild(node, 'AssignmentExpression')!.children[0]!) &&
      /[(,]\s*\w+ ?=[^=>]/.test(node.text),
    evidence: alwaysThrows,
    message: msg(
      'There are no keyword arguments, so this assigns to a variable. Pass arguments by position.',
    ),
  },
];

function isGuardOrIdentity(node: Node): boolean {
  const [left, operator, right] = node.parent!.children;
  if (/^[!=]==?$/.test(operator?.text ?? ''))
    return (
      !node.text.endsWith('Case') &&
      !is(left === node ? right : left, 'string', 'number', 'boolean')
    );
  const isPassedIn = isOption(node) || resolveVariable(node)?.parent?.name === 'ParamList';
  return (
    isCondition(node) &&
    (isPassedIn || listUses(node).some(({ parent }) => splitCall(parent).callee === node.text))
  );
}
