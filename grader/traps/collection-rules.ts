import { msg } from '../../text/messages.ts';
import {
  findAncestor,
  findChild,
  functionPattern,
  getStatement,
  isCondition,
  listDefinitions,
  listDescendants,
  type Node,
  resolveVariable,
  splitAccess,
  splitCall,
  unwrap,
} from '../syntax/syntax-tree.ts';
import { neverRight, shows } from './evidence.ts';
import { inferType, is, isUsedAsObject } from './infer-type.ts';
import type { Rule } from './rule.ts';

/** Traps in indexing, searching and comparing collections. */
export const collectionRules: readonly Rule[] = [
  {
    name: 'no-in-array',
    on: /^Binary/,
    test: ({ children: [left, operator, right] }) =>
      operator?.text === 'in' &&
      is(right, 'array', 'string') &&
      `${unwrap(right)?.name === 'SequenceExpression' ? `[${unwrap(right)!.text}]` : right!.text}.includes(${left!.text})`,
    evidence: neverRight,
    message: msg('`in` looks for an index or a property name, not for a value. Write `{fix}`.'),
  },
  {
    name: 'no-in-map',
    on: /^Binary/,
    test: ({ children: [, operator, right] }) =>
      operator?.text === 'in' && is(right, 'map', 'set', 'iterator') && !isUsedAsObject(right!),
    evidence: neverRight,
    message: msg("`in` doesn't see the entries of a Map or Set. Write `collection.has(key)`."),
  },
  {
    name: 'no-map-as-object',
    on: /^Call/,
    test: (node) =>
      /^(Object\.(keys|values|entries)|JSON\.stringify)$/.test(splitCall(node).callee) &&
      is(splitCall(node).args[0], 'map', 'set') &&
      !isUsedAsObject(splitCall(node).args[0]!),
    evidence: neverRight,
    message: msg(
      'This function sees a Map or Set as an empty object. Write `[...map.keys()]`, `[...map.values()]` or `[...map]`.',
    ),
  },
  {
    name: 'no-iterator-as-array',
    on: /^Member/,
    test: (node) =>
      is(node.children[0], 'iterator') &&
      /^(length|sort|includes|slice|join|)$/.test(splitAccess(node).property),
    evidence: neverRight,
    message: msg(
      '`keys()`, `values()` and `entries()` return an iterator, not an array. Convert it first: `[...map.keys()]`.',
    ),
  },
  {
    name: 'no-negative-index',
    on: /^Member/,
    test: (node) =>
      /^-\w+$/.test(splitAccess(node).index?.text ?? '') && `.at(${splitAccess(node).index!.text})`,
    evidence: neverRight,
    message: msg(
      "A negative index doesn't count from the end. It yields `undefined`. Write `items{fix}`.",
    ),
  },
  {
    name: 'no-object-as-key',
    on: /^(Member|Call)/,
    test: (node) => {
      const { object, property, args } = splitCall(node);
      const isLookup =
        /^(includes|indexOf)$/.test(property) ||
        (/^(get|has|delete)$/.test(property) && is(object, 'map', 'set'));
      return (
        (isLookup && /^(Array|Object)Expression$/.test(args[0]?.name ?? '')) ||
        is(splitAccess(node).index, 'object')
      );
    },
    evidence: neverRight,
    message: msg(
      "Arrays and objects aren't looked up by their contents. Use a string as the key, or search with `items.some(...)`.",
    ),
  },
  {
    name: 'no-array-delete',
    on: /^Unary/,
    test: ({ children: [operator, target] }) =>
      operator?.text === 'delete' && is(splitAccess(target).object, 'array'),
    evidence: neverRight,
    message: msg(
      '`delete` leaves a hole in an array and keeps its length. Write `items.splice(index, 1)`.',
    ),
  },
  {
    name: 'no-delete-call',
    on: /^Unary/,
    test: ({ text }) => /^delete ?\([\w.#]+, /.test(text),
    evidence: neverRight,
    message: msg(
      "`delete` isn't a function. Write `map.delete(key)`, or `delete object[key]` for a plain object.",
    ),
  },
  {
    name: 'no-add-as-condition',
    on: /^Call/,
    test: (node) =>
      /^(add|set)$/.test(splitCall(node).property) &&
      is(splitCall(node).object, 'map', 'set') &&
      isCondition(node) &&
      !node.parent?.text.includes('.has('),
    evidence: neverRight,
    message: msg(
      '`add` and `set` return the collection itself, which is always truthy. Call `has` first.',
    ),
  },
  {
    name: 'valid-collection-constructor',
    on: /^New/,
    test: (node) => {
      const [first, second] = findChild(node, 'ArgList')?.children ?? [];
      if (/^new Array\b/.test(node.text)) return !second && is(first, 'array', 'set', 'iterator');
      return (
        /^new Set\b/.test(node.text) && first?.name !== 'String' && (second || is(first, 'string'))
      );
    },
    evidence: neverRight,
    message: msg(
      '`new Array(items)` has one element, and `new Set(text)` has one per character. Write `[...items]` or `new Set([a, b])`.',
    ),
  },
  {
    name: 'no-collection-arithmetic',
    on: /^(Binary|Assignment)/,
    test: ({ children: [left, operator, right] }) =>
      /^[-+*|&]=?$/.test(operator?.text ?? '') &&
      [left, right].some((side) => is(side, 'array', 'set', 'object')) &&
      ![left, right].some(
        (side) =>
          is(side, 'string') || (side?.name === 'BinaryExpression' && /['"`]/.test(side.text)),
      ),
    evidence: neverRight,
    message: msg(
      'This operator turns a collection into a string or a number. Join with `[...a, ...b]` or `{ ...a, ...b }`, remove with `filter`, and repeat with `Array(n).fill(x)`.',
    ),
  },
  {
    name: 'no-collection-equality',
    on: /^Binary/,
    test: ({ children: [left, operator, right], parent }) =>
      !isShortcut(parent!) &&
      /^[!=]==?$/.test(operator?.text ?? '') &&
      (/^(Array|Object)Expression$/.test(right?.name ?? '') ||
        [left, right].every(
          (side) =>
            is(side, 'array', 'map', 'set') ||
            (is(side, 'object') &&
              /Record<|\.(spec|template) /.test(`${side?.text} ${inferType(side)}`)),
        )),
    evidence: neverRight,
    message: msg(
      'This checks for the very same array or object, not for equal contents. Compare the length, the elements or the fields.',
    ),
  },
  {
    name: 'no-stored-object-equality',
    on: /^Binary/,
    test: ({ children: [left, operator, right], parent }) =>
      !isShortcut(parent!) &&
      // A search through a list does look for the very same object.
      !findAncestor(parent!, /^ForStatement$/) &&
      /^[!=]==?$/.test(operator?.text ?? '') &&
      findAncestor(left!, functionPattern)?.parent?.name !== 'ArgList' &&
      [left, right].some((side) => /^(Stored\w*|Unstructured)\b/.test(inferType(side))) &&
      [left, right].every((side) => side?.name === 'VariableName' && side.text !== 'undefined'),
    evidence: neverRight,
    message: msg(
      'This checks for the very same object, not for equal contents. Use `deepEqual(a, b)` from `course/kit`.',
    ),
  },
  {
    name: 'no-collection-ordering',
    on: /^Binary/,
    test: ({ children: [left, operator, right] }) =>
      /^[<>]=?$/.test(operator?.text ?? '') &&
      [left, right].some((side) => is(side, 'array', 'object')),
    evidence: neverRight,
    message: msg(
      '`<` and `>` compare arrays and objects as strings, so `[10] < [9]`. Compare one field at a time.',
    ),
  },
  {
    name: 'require-computed-key',
    on: /^Property$/,
    test: (node) => {
      const [key, value] = node.children;
      return (
        key?.name === 'PropertyDefinition' &&
        value &&
        !value.text.includes(key.text) &&
        resolveVariable(key) &&
        resolveVariable(key)?.parent?.name !== 'FunctionDeclaration' &&
        !listDefinitions(key).some(({ parent }) => parent?.name === 'PropertyType') &&
        !listDescendants(findAncestor(resolveVariable(key)!, functionPattern)).some(
          ({ name, text, parent }) =>
            text === key.text && (name === 'VariableName' || parent?.text === text),
        ) &&
        findAncestor(resolveVariable(key)!, functionPattern) &&
        key.text
      );
    },
    evidence: shows(
      ({ expected, received, calls }, { children: [key] }) =>
        `${received} ${calls}`.includes(`${key!.text}: `) && !expected.includes(key!.text),
    ),
    message: msg(
      'This key is the literal word `{fix}`. To use the value of the variable, write `[{fix}]: value`.',
    ),
  },
];

/** Detects a test for identity in a function that goes on to compare the contents. */
function isShortcut(node: Node): boolean {
  return /^if ?\(\w+ ===? \w+\)[\s{]*return true|deepEqual|stringify/.test(getStatement(node).text);
}
