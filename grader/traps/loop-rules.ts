import { msg } from '../../text/messages.ts';
import {
  findAncestor,
  findChild,
  functionPattern,
  listUses,
  type Node,
  splitAccess,
  splitCall,
} from '../syntax/syntax-tree.ts';
import { neverRight, throws } from './evidence.ts';
import { inferElementType, inferType, is, isUsedAsObject } from './infer-type.ts';
import type { Rule } from './rule.ts';

/** Traps in looping over collections. */
export const loopRules: readonly Rule[] = [
  {
    name: 'no-for-in-map',
    on: /^ForInSpec/,
    test: ({ children }) =>
      is(children.at(-1), 'map', 'set', 'iterator') && !isUsedAsObject(children.at(-1)!),
    evidence: neverRight,
    message: msg(
      '`for...in` finds nothing in a Map or Set, so this loop never runs. Write `for (const key of collection.keys())`.',
    ),
  },
  {
    name: 'no-for-in-array',
    on: /^ForInSpec/,
    test: ({ children, parent }) => {
      const [variable, , source] = children.slice(-3);
      const uses = listUses(variable!, parent);
      // A key is a string, so reading any other field of it shows that an element was meant.
      const readsField = uses.some((use) => {
        const { property } = splitAccess(use.parent);
        return property !== '' && !(property in String.prototype);
      });
      const isKitList =
        inferType(source) === '' && /\b(pods|nodes|items|events)$/.test(source!.text);
      if (!isKitList && !is(source, 'array', 'string')) return readsField && !is(source, 'object');
      const isIndex = (use: Node) =>
        splitAccess(use.parent).index === use ||
        /^(Number|parseInt)$/.test(splitCall(use.parent?.parent).callee) ||
        use.parent?.text === `+${use.text}`;
      const isAddedTo = (use: Node) => /^\w+ ?\+ ?\d+$/.test(use.parent!.text);
      return readsField || uses.some(isAddedTo) || (uses.length > 0 && !uses.some(isIndex));
    },
    evidence: neverRight,
    message: msg(
      "`for...in` yields an array's indexes as strings ('0', '1'), not its elements. Write `for (const item of items)`.",
    ),
  },
  {
    name: 'no-for-of-object',
    on: /^ForOfSpec/,
    test: ({ children }) => is(children.at(-1), 'object'),
    evidence: throws(() => 'is not iterable'),
    message: msg(
      "A plain object isn't iterable. Write `for (const [key, value] of Object.entries(object))`.",
    ),
  },
  {
    name: 'no-for-of-index',
    on: /^ForOfSpec/,
    test: ({ children: [, pattern, , source] }) =>
      pattern?.name === 'ArrayPattern' &&
      is(source, 'array') &&
      /^(?!any|unknown)\w+$/.test(inferElementType(source)) &&
      !source?.file.text.includes(`type ${inferElementType(source)} `),
    evidence: neverRight,
    message: msg(
      '`for...of` yields only the elements, without indexes. Write `for (const [i, item] of items.entries())`.',
    ),
  },
  {
    name: 'no-for-of-map-key',
    on: /^ForOfSpec/,
    test: ({ children: [, variable, , source], parent }) => {
      if (variable?.name !== 'VariableDefinition' || !is(source, 'map')) return false;
      const isPair = (use: Node) =>
        use.parent!.text.startsWith(`${use.text}[`) || findChild(use.parent, 'ArrayPattern');
      const uses = listUses(variable, parent);
      return uses.length > 0 && !uses.some(isPair) && !/entry|pair/i.test(variable.text);
    },
    evidence: neverRight,
    message: msg(
      'Looping over a Map yields `[key, value]` pairs. Loop over `map.keys()` or `map.values()` to get just one of them.',
    ),
  },
  {
    name: 'no-splice-in-loop',
    on: /^Call/,
    test: (node) => {
      const { object, property } = splitCall(node);
      const loop = findAncestor(node, /^ForStatement$/);
      if (!loop || !/^(splice|shift)$/.test(property)) return false;
      const head = loop.children[1]?.text ?? '';
      return (
        [`of ${object?.text})`, `of ${object?.text}.entries`, `< ${object?.text}.length`].some(
          (text) => head.includes(text),
        ) &&
        !/; *\)$/.test(head) &&
        // Skipping is harmless if only one element can match.
        !/(\]|\.(id|uid|name)) ===? /.test(loop.text) &&
        !/\b(break|return)\b|--|-= 1/.test(loop.text.slice(node.from - loop.from))
      );
    },
    evidence: neverRight,
    message: msg(
      'Removing an element during a loop skips the next one. Write `items = items.filter(...)`, or loop over a copy.',
    ),
  },
  {
    name: 'no-for-each-return',
    on: /^ReturnStatement/,
    test: (node) =>
      node.children[1] &&
      // These only act and then skip to the next element.
      !/^(undefined|null|void .*)$|\.(push|add|set|delete)\(| [-+]?= /.test(
        node.children[1].text,
      ) &&
      splitCall(findAncestor(node, functionPattern)?.parent?.parent).property === 'forEach',
    evidence: neverRight,
    message: msg(
      'This `return` only leaves the callback, and `forEach` discards the value and continues. Use a `for...of` loop.',
    ),
  },
];
