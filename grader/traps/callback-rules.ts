import { msg } from '../../text/messages.ts';
import {
  findChild,
  listResults,
  type Node,
  resolveVariable,
  splitAccess,
  splitCall,
} from '../syntax/syntax-tree.ts';
import type { Symptoms } from '../verdict/symptoms.ts';
import { listNumbers, neverRight, shows } from './evidence.ts';
import { inferElementType, inferType, is } from './infer-type.ts';
import type { Rule } from './rule.ts';

const comparatorMessage = msg(
  'Without a comparator, elements are compared as strings, so 10 comes before 9. Pass `(a, b) => a - b`, or compare a field.',
);

/** Traps in sorting and in passing callbacks. */
export const callbackRules: readonly Rule[] = [
  {
    name: 'require-number-comparator',
    on: /^Call/,
    test: (node) => {
      const array = getDefaultSorted(node);
      return array && (/^\[?number/.test(inferElementType(array)) || sortsNumericMap(array));
    },
    evidence: shows(showsStringOrder),
    message: comparatorMessage,
  },
  {
    name: 'require-object-comparator',
    on: /^Call/,
    test: (node) => {
      const type = inferElementType(getDefaultSorted(node));
      return (
        /^(object$|\{|Stored<|(T|Pod|Node|NodeInfo|KeyValue)$)/.test(type) ||
        node.file.text.includes(`interface ${type} `)
      );
    },
    evidence: neverRight,
    message: comparatorMessage,
  },
  {
    name: 'no-sort-key',
    on: /^Call/,
    test: (node) =>
      isSort(node) &&
      findChild(getCallback(node), 'ParamList')?.children.filter(({ name }) =>
        /Definition|Pattern/.test(name),
      ).length === 1,
    evidence: neverRight,
    message: msg(
      'Sorting takes a comparator of two elements, not a key function. Write `toSorted((a, b) => key(a) - key(b))`, which returns a sorted copy.',
    ),
  },
  {
    name: 'no-boolean-comparator',
    on: /^Call/,
    test: (node) =>
      isSort(node) && listResults(getCallback(node)).some((result) => is(result, 'boolean')),
    evidence: neverRight,
    message: msg(
      'A comparator must return a negative number to put `a` first, and a boolean is never negative. Return `a - b`, or `a < b ? -1 : a > b ? 1 : 0`.',
    ),
  },
  {
    name: 'array-callback-return',
    on: /^Call/,
    test: (node) => {
      const callback = getCallback(node);
      return (
        /^(map|flatMap|filter|find\w*|some|every|reduce|sort|toSorted)$/.test(
          splitCall(node).property,
        ) &&
        (isSort(node) || node.parent?.name !== 'ExpressionStatement') &&
        findChild(callback, 'Block') &&
        listResults(callback).length === 0 &&
        !callback?.text.includes('throw ') &&
        !findChild(callback, 'async')
      );
    },
    evidence: neverRight,
    message: msg(
      'A callback with braces returns `undefined` unless it says `return`. Add `return`, or remove the braces. Wrap an object in parentheses.',
    ),
  },
  {
    name: 'callback-parameter-order',
    on: /^Call/,
    test: (node) => {
      const { object, property } = splitCall(node);
      const swapped = is(object, 'map')
        ? /^\((k|key), (?!k\b|key\b)/
        : /^\((i|idx|index), (?![ijkn_]\b|idx|index|at\b|pos)|^\((k|key), (v|val|value)\)/;
      return /^(forEach|map|filter)$/.test(property) && swapped.test(getCallback(node)?.text ?? '');
    },
    evidence: neverRight,
    message: msg(
      'The callback receives the value first, and then the index or key. Swap the parameters.',
    ),
  },
  {
    name: 'no-map-parse-int',
    on: /^Call/,
    test: ({ text }) => text.endsWith('.map(parseInt)'),
    evidence: neverRight,
    message: msg(
      '`map` also passes the index, which `parseInt` takes as the base. Write `map(Number)`.',
    ),
  },
  {
    name: 'unbound-method',
    on: /^(Member|FunctionExpression)/,
    test: (node) =>
      node.parent?.name === 'ArgList' &&
      (node.name === 'FunctionExpression'
        ? node.text.includes('this.')
        : splitAccess(node).object?.text === 'this' && is(node, 'function')),
    evidence: shows(({ error, code }) => {
      const field = /undefined \(reading '(#?\w+)'/.exec(error)?.[1];
      return (
        field &&
        (code.includes(`this.${field}`) || (/^[A-Z]/.test(field) && code.includes('this.#')))
      );
    }),
    message: msg(
      'A method or `function` loses its `this` when you pass it as a callback. Use an arrow function: `(x) => this.method(x)`.',
    ),
  },
];

function isSort(call: Node): boolean {
  return /^(sort|toSorted)$/.test(splitCall(call).property);
}

/** Detects `[...map.keys()]` and the like, where the elements are numbers. */
function sortsNumericMap(array: Node | undefined): boolean {
  const { object, property } = splitCall(splitCall(array).args[0] ?? array?.children[1]);
  if (is(array?.children[1], 'map')) return inferType(array?.children[1]).includes('<number');
  return /^(keys|entries)$/.test(property)
    ? inferType(object).includes('<number')
    : property === 'values' && inferElementType(object) === 'number';
}

/** Returns a call's first argument, or the function that it names. */
function getCallback(call: Node): Node | undefined {
  const [callback] = splitCall(call).args;
  if (callback?.name !== 'VariableName') return callback;
  const declaration = resolveVariable(callback)?.parent;
  return declaration?.name === 'FunctionDeclaration'
    ? declaration
    : findChild(declaration, 'ArrowFunction');
}

/** Returns the array that a call sorts, if it passes no comparator. */
function getDefaultSorted(call: Node): Node | undefined {
  const { object, args } = splitCall(call);
  return isSort(call) && args.length === 0 ? object : undefined;
}

/** Returns whether the failure has numbers whose order changes if they're compared as strings. */
function showsStringOrder({ calls, expected, received, differences }: Symptoms): boolean {
  const isMisordered = (text: string) =>
    listNumbers(text)
      .sort()
      .some((each, i, all) => each > (all[i + 1] ?? each));
  const wrongValues = differences.map((each) => `${each.expected} ${each.received}`).join(' ');
  // If the wrong values aren't numbers, the sorted numbers can only be among the arguments.
  return isMisordered(
    listNumbers(wrongValues).length > 0 ? wrongValues : `${calls} ${expected} ${received}`,
  );
}
