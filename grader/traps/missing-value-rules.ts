import { msg } from '../../text/messages.ts';
import {
  findAncestor,
  findInitializer,
  functionPattern,
  getName,
  isCondition,
  listDescendants,
  listUses,
  type Node,
  resolveVariable,
  splitAccess,
  splitCall,
  unwrap,
} from '../syntax/syntax-tree.ts';
import type { Symptoms } from '../verdict/symptoms.ts';
import { crashesWith, neverRight, shows, showsNaN } from './evidence.ts';
import { inferType, is, isOption } from './infer-type.ts';
import type { Rule } from './rule.ts';

const nanMessage = msg(
  'A missing key or field is `undefined`, not 0, and arithmetic on it yields `NaN`. Add a default: `(counts[key] ?? 0) + 1`.',
);
const nullMessage = msg(
  "A missing value is `undefined`, which isn't `=== null`. Compare with `undefined`, or use `== null` and `!= null`, which cover both.",
);

/** Traps in values that are `undefined` where another language has a zero value or `null`. */
export const missingValueRules: readonly Rule[] = [
  {
    name: 'no-undefined-arithmetic',
    on: /^(Assignment|Postfix|Binary)/,
    test: ({ children: [left, operator, right] }) =>
      /^([-+*]=?|\+\+|--)$/.test(operator?.text ?? '') &&
      [left, right].some(
        (side) =>
          side &&
          (inferType(side).endsWith('undefined') ||
            isOption(side) ||
            (side.name === 'MemberExpression' && side.text.includes('?.'))) &&
          !is(side, 'string') &&
          !isKnownPresent(unwrap(side)!),
      ),
    evidence: showsNaN,
    message: nanMessage,
  },
  {
    name: 'no-uninitialized-counter',
    on: /^(Assignment|Postfix|Call)/,
    test: countsFromNothing,
    evidence: neverRight,
    message: nanMessage,
  },
  {
    name: 'require-array-default',
    on: /^(Member|ForOfSpec)/,
    test: (node) => {
      const isLoop = node.name === 'ForOfSpec';
      const object = node.children.at(isLoop ? -1 : 0);
      return (
        inferType(object).endsWith('undefined') &&
        !node.text.startsWith(`${object!.text}?.`) &&
        (isLoop || is(object, 'array') || node.text.endsWith('.push'))
      );
    },
    evidence: crashesWith((node) =>
      node.name === 'ForOfSpec' ? 'is not iterable' : describeUndefinedRead(node),
    ),
    message: msg(
      'A missing key or field is `undefined`, not an empty array. If it may be missing, add a default with `?? []`, and store it if you add to it.',
    ),
  },
  {
    name: 'no-null-for-undefined',
    on: /^Binary/,
    test: (node) =>
      comparesStrictly(node, 'null', 'undefined') && !mayBeDefensive(node.children[0]!),
    evidence: neverRight,
    message: nullMessage,
  },
  {
    name: 'no-ineffective-null-check',
    on: /^Binary/,
    test: (node) => {
      const [left, operator, right] = node.children;
      return (
        /^[!=]==$/.test(operator?.text ?? '') &&
        right?.text === 'null' &&
        /^(any)?$|undefined$/.test(inferType(left)) &&
        findInitializer(left)?.text !== 'null' &&
        !isCheckedFor('undefined', left!)
      );
    },
    evidence: shows((symptoms, node) => showsUndefined(symptoms, node.children[0]!)),
    message: nullMessage,
  },
  {
    name: 'no-undefined-for-null',
    on: /^Binary/,
    test: (node) =>
      comparesStrictly(node, 'undefined', 'null') && !mayBeDefensive(node.children[0]!),
    evidence: neverRight,
    message: msg("This value can be `null`, which isn't `=== undefined`. Compare with `null`."),
  },
  {
    name: 'no-zero-value',
    on: /^Binary/,
    test: findZeroValue,
    evidence: neverRight,
    message: msg(
      'There are no zero values: a missing field is `undefined`, not `{fix}`. Compare `(value ?? {fix})` instead.',
    ),
  },
  {
    name: 'no-mixed-nullish-coalescing',
    on: /^Binary/,
    test: ({ children: [, operator, right] }) =>
      operator?.text === '??' &&
      right?.name === 'BinaryExpression' &&
      /^0 [-+<>=]/.test(right.text),
    evidence: neverRight,
    message: msg(
      '`??` is applied last, so `a ?? 0 + b` means `a ?? (0 + b)`. Write `(a ?? 0) + b`.',
    ),
  },
  {
    name: 'require-optional-chain',
    on: /^Member/,
    test: (node) => {
      const { object, property } = splitAccess(node);
      return (
        splitAccess(unwrap(object)).property !== '' &&
        !/^this\.#?\w+$/.test(object!.text) &&
        node.text === `${object!.text}.${property}` &&
        listDescendants(node.parent).every(
          (each) => splitAccess(each).property !== property || each.text === node.text,
        ) &&
        `${unwrap(object)!.text}?.${property}`
      );
    },
    evidence: crashesWith(describeUndefinedRead),
    message: msg(
      'A missing field is `undefined`, not an empty object. Write `{fix}`, and add a default with `??` if you need one.',
    ),
  },
];

/** Returns the zero value that an optional field is compared with, unless the code also allows for its absence. */
function findZeroValue(node: Node): string | false {
  const [left, operator, right] = node.children;
  if (!left || !right || !/^[!=]==?$/.test(operator?.text ?? '')) return false;
  const isOptional = /^(''|"")$/.test(right.text)
    ? isOption(left) || (splitAccess(left).property !== '' && inferType(left).endsWith('undefined'))
    : right.text === '0' && (isOption(left) || left.text.endsWith('?.length'));
  return isOptional && !isCheckedFor('undefined', left) && !isAlsoOrdered(left) && right.text;
}

/** Detects `limit !== 0 && count > limit`, where the second test is false for `undefined` anyway. */
function isAlsoOrdered(node: Node): boolean {
  return (
    node.parent?.parent?.children[1]?.text === '&&' &&
    listUses(node, node.parent.parent).some(({ parent }) =>
      /^[<>]/.test(parent!.children[1]?.text ?? ''),
    )
  );
}

/** Returns whether the function allows for a value being missing in this way. */
function isCheckedFor(missing: string, node: Node): boolean {
  const pattern = new RegExp(
    String.raw`^ ?([!=]== ?${missing}|[!=]= ?(null|undefined)|\?[?.]|\|\|)`,
  );
  return listUses(node).some(
    (use) =>
      isCondition(use) ||
      use.parent!.text.startsWith('typeof ') ||
      pattern.test(use.parent!.text.replace(use.text, '').replace(/^(\w+) ([!=]=+) $/, '$2 $1')),
  );
}

/** Returns whether a value is checked, initialized, or looked up by a key that's known to exist. */
function isKnownPresent(node: Node): boolean {
  const { object, index } = splitAccess(node);
  const collection = (index ? object : splitCall(node).object)?.text;
  const body = findAncestor(node, functionPattern)?.text ?? '';
  return (
    (index && is(object, 'array')) ||
    listUses(node).some(
      (use) =>
        isCondition(use) || /^([!=]==?|\?\?=|\|\|=)$/.test(use.parent!.children[1]?.text ?? ''),
    ) ||
    [` in ${collection})`, `keys(${collection})`, `${collection}.has(`].some((text) =>
      body.includes(text),
    )
  );
}

/** Returns whether a value is nearly always there, so that a check for it may never matter. */
function mayBeDefensive(node: Node): boolean {
  const value = findInitializer(node) ?? node;
  const { object, index } = splitAccess(value);
  return (
    (!!index && index.text !== '0' && is(object, 'array')) ||
    (value.name !== 'CallExpression' && !index && is(value, 'object', 'array')) ||
    /^(status|name|namespace|uid)$/.test(getName(value))
  );
}

/** Returns whether this value threw because it's undefined, or was returned in place of `null`. */
function showsUndefined({ error, code, expected, received }: Symptoms, node: Node): boolean {
  const field = /undefined \(reading '(\w+)'/.exec(error)?.[1];
  // If the line doesn't read that field, then it passed the value to a function that does.
  if (field)
    return code.includes(`.${field}`)
      ? code.replaceAll('!', '').includes(`${node.text}.${field}`)
      : code.split(/[(,)] ?/).includes(node.text);
  const isResult = (findInitializer(node) ?? node).name === 'CallExpression';
  return (
    error.includes(`${node.text} is not iterable`) ||
    (isResult && expected === 'null' && received === 'undefined')
  );
}

function describeUndefinedRead(access: Node): string {
  return `undefined (reading '${splitAccess(access).property}')`;
}

/** Detects an increment in a collection that starts out empty and has no other writer. */
function countsFromNothing(node: Node): boolean {
  const [target, operator] = node.children;
  const { object, index, property } = splitAccess(unwrap(target));
  const increments =
    property === 'set'
      ? splitCall(unwrap(splitCall(node).args[1]?.children[0])).callee === `${object?.text}.get` &&
        /\)!? [-+] /.test(node.text)
      : index && /^[-+][-+=]$/.test(operator?.text ?? '');
  const declaration = increments && object && resolveVariable(object)?.parent;
  if (!declaration || !/= (\{\}|new Map.*\(\));?$/.test(declaration.text)) return false;
  return !listDescendants(declaration.parent).some(
    (other) =>
      other !== node &&
      (splitCall(other).callee === `${object.text}.set` ||
        (/^(\?\?|\|\|)?=$/.test(other.children[1]?.text ?? '') &&
          other.text.startsWith(`${object.text}[`))),
  );
}

/** Detects `x === written`, where `x` can only be missing in the `actual` way. */
function comparesStrictly(
  { children: [left, operator, right] }: Node,
  written: string,
  actual: string,
): boolean {
  if (!/^[!=]==$/.test(operator?.text ?? '') || right?.text !== written) return false;
  // Kubernetes objects omit a field rather than set it to null.
  const isApiField = /\.(metadata|spec|status)[?!]?\.\w+$/.test(left?.text ?? '');
  const type = isOption(left) ? 'undefined' : inferType(left) || (isApiField ? 'undefined' : '');
  const isUnknownElement = type === ' | undefined' && splitAccess(left).index !== undefined;
  return (
    type.endsWith(actual) &&
    !isUnknownElement &&
    !isAlsoOrdered(left!) &&
    !new RegExp(`${written}|unknown|Json`).test(type) &&
    !isCheckedFor(actual, left!) &&
    !left!.file.text.includes(`${left!.text} = ${written}`) &&
    !left?.text.includes(written === 'undefined' ? '?.' : '??')
  );
}
