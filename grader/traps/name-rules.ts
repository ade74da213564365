import { msg } from '../../text/messages.ts';
import { inferType, is } from './infer-type.ts';
import type { Rule } from './rule.ts';
import {
  findAncestor,
  listDefinitions,
  type Node,
  resolveVariable,
  splitAccess,
  splitCall,
} from './syntax-tree.ts';

const undeclaredMessage = msg(
  'A variable must be declared, and exists only inside its braces. Write `let {name}` in a block that contains all of its uses.',
);

/** Traps in using the names of another language. */
export const nameRules: readonly Rule[] = [
  {
    on: /^VariableName/,
    test: (node) =>
      lookUp(globals, node.text) && !resolveVariable(node) && lookUp(globals, node.text),
    message: msg("JavaScript doesn't define `{name}`. Write `{fix}`."),
  },
  {
    on: /^VariableName/,
    test: (node, failure) =>
      failure.includes(` ${node.text} is not defined`) &&
      !resolveVariable(node) &&
      findAncestor(node, /^ClassBody$/)?.text.match(
        new RegExp(`(this\\.|private |readonly |^  )${node.text}\\b`, 'm'),
      ),
    message: msg("Fields and methods aren't in scope on their own. Write `this.{name}`."),
  },
  {
    on: /^VariableName/,
    test: (node, failure) =>
      failure.includes(` ${node.text} is not defined`) &&
      !resolveVariable(node) &&
      // For a plain assignment, the failure's own message has the fix.
      !isAssigned(node) &&
      (listDefinitions(node).some(({ parent }) => parent?.name === 'VariableDeclaration') ||
        (node.parent?.name === 'AssignmentExpression' && node.parent.children[0] === node)),
    message: undeclaredMessage,
  },
  {
    // Controllers catch errors and retry, so the failure may not mention the variable at all.
    on: /^VariableName/,
    test: (node, failure) =>
      isAssigned(node) && !failure.includes('ReferenceError') && !mayBeDeclared(node),
    message: undeclaredMessage,
  },
  {
    on: /^VariableName/,
    test: ({ text, file }, failure) =>
      failure.includes(` ${text} is not defined`) &&
      /^[A-Z]\w*$/.test(text) &&
      new RegExp(`(type |interface |: )${text}\\b`).test(file.text) &&
      !text.endsWith('Error'),
    message: msg(
      "`{name}` is only a type, and types don't exist at run time. Create a value with `{ field: value }`, and test for one with `'field' in object`.",
    ),
  },
  {
    on: /^PropertyName/,
    test: ({ text, parent, file }) => {
      const body = findAncestor(parent!, /^ClassBody$/);
      const isDeclared = (name: string) =>
        file.definitions.get(name)?.some((each) => each.parent?.parent === body);
      return (
        splitAccess(parent).object?.text === 'this' &&
        isDeclared(`#${text}`) &&
        (!isDeclared(text) ||
          (parent!.parent?.name === 'AssignmentExpression' &&
            parent!.parent.children[0] === parent &&
            !body?.text.includes(`set ${text}(`) &&
            body?.text.includes(`get ${text}(`)))
      );
    },
    message: msg('The `#` is part of a private name. Write `this.#{name}`.'),
  },
  {
    on: /^Member/,
    test: ({ text }) => lookUp(statics, text),
    message: msg("This doesn't do what it does in Java. Write `{fix}`."),
  },
  {
    on: /^PropertyName/,
    test: ({ text, parent }) => /^(length|size)$/.test(text) && findSizeFix(parent!),
    message: msg("This isn't how to get the size of this value. Write `{fix}`."),
  },
  {
    on: /^PropertyName/,
    test: ({ text, parent }, failure) => {
      if (parent?.parent?.name !== 'CallExpression') return false;
      const { object } = splitAccess(parent);
      const kind = (['array', 'map', 'set', 'string'] as const).find((each) => is(object, each));
      if (!failure.includes(`.${text} is not a function`)) return false;
      if (text === 'equals')
        return kind === 'string' || /^['"]/.test(splitCall(parent.parent).args[0]?.text ?? '')
          ? 'a === b'
          : 'deepEqual(a, b)';
      return (
        lookUp(methods[kind ?? (is(object, 'object') ? 'object' : 'array')], text) ??
        lookUp({ ...methods.string, ...methods.object }, text)
      );
    },
    message: msg('This value has no method `{name}`. Write `{fix}`.'),
  },
  {
    on: /^PropertyName/,
    test: ({ text, parent }, failure) =>
      failure.includes(`.${text} is not a function`) &&
      parent?.parent?.name === 'CallExpression' &&
      is(parent, 'number', 'string', 'boolean', 'array', 'object'),
    message: msg('`{name}` is a property, not a method. Remove the parentheses.'),
  },
];

/** Returns whether a name is the target of `=`, or a loop's variable. */
function isAssigned(node: Node): boolean {
  const [target, operator] = node.parent?.children ?? [];
  return (
    target === node &&
    /^(AssignmentExpression|For(Of|In)Spec)$/.test(node.parent!.name) &&
    /^(=|of|in)$/.test(operator?.text ?? '')
  );
}

/** Also allows for what `resolveVariable` misses: `var`, destructuring and code that Lezer misread. */
function mayBeDeclared(node: Node): boolean {
  const mayDeclare = ({ name, parent }: Node) =>
    /^(var|PatternProperty|⚠)$/.test(name) && parent?.text.includes(node.text);
  return !!resolveVariable(node) || node.file.nodes.some(mayDeclare);
}

/** Maps foreign names, separated by spaces, to their JavaScript equivalent. */
type Equivalents = Readonly<Record<string, string>>;

const globals: Equivalents = {
  'None nil': 'null',
  True: 'true',
  False: 'false',
  self: 'this',
  len: 'items.length',
  append: 'items.push(item)',
  range: 'for (let i = 0; i < n; i++)',
  enumerate: 'items.entries()',
  zip: 'a.map((item, i) => [item, b[i]])',
  'sorted sort Collections Comparator': 'items.toSorted((a, b) => a - b)',
  reversed: 'items.toReversed()',
  min: 'Math.min(...numbers)',
  max: 'Math.max(...numbers)',
  abs: 'Math.abs(x)',
  round: 'Math.round(x)',
  math: 'Math',
  sum: 'numbers.reduce((a, b) => a + b, 0)',
  any: 'items.some(...)',
  all: 'items.every(...)',
  filter: 'items.filter(...)',
  next: 'items.find(...)',
  'str string': 'String(x)',
  pass: '{}',
  make: '[]`, `new Map()',
  'List Arrays tuple': '[a, b]',
  Objects: 'a === b`, `deepEqual(a, b)',
  Optional: 'value ?? fallback',
  json: 'JSON.stringify(x)`, `JSON.parse(text)',
  slices: 'items.includes(item)`, `items.toSorted(...)',
  'int int64': 'Math.trunc(Number(x))',
  'float float64 strconv Integer Double': 'Number(x)`, `Infinity',
  'list ArrayList': '[...items]',
  'dict defaultdict HashMap': 'new Map()',
  'set HashSet': 'new Set()',
  'print println System': 'console.log(x)',
  fmt: "console.log(x)`, `'text' + x",
  f: "'text' + x",
  strings: 'text.startsWith(...)`, `text.split(...)',
  isinstance: 'x instanceof Class',
  'copy deepcopy': 'structuredClone(x)',
  'panic errors Exception ValueError RuntimeException IllegalArgumentException':
    'throw new Error(message)',
};

const statics: Equivalents = {
  'String.valueOf': 'String(x)',
  'String.format': "'text' + x",
  'String.join': 'items.join(separator)',
  'Set.of': 'new Set([a, b])',
  'Map.of': 'new Map([[key, value]])',
};

const methods = {
  array: {
    'append add offer addLast': 'items.push(item)',
    'extend addAll': 'items.push(...others)',
    'contains has': 'items.includes(item)',
    'remove delete': 'items.splice(index, 1)',
    insert: 'items.splice(index, 0, item)',
    index: 'items.indexOf(item)',
    get: 'items[index]',
    isEmpty: 'items.length === 0',
    clear: 'items.length = 0',
    'copy clone stream collect toList': '[...items]',
    count: 'items.filter(...).length',
    'popleft poll removeFirst': 'items.shift()',
    'getFirst peek findFirst': 'items[0]',
    getLast: 'items.at(-1)',
    anyMatch: 'items.some(...)',
    allMatch: 'items.every(...)',
    noneMatch: '!items.some(...)',
    removeIf: 'items = items.filter(...)',
    sorted: 'items.toSorted((a, b) => a - b)',
    orElse: 'value ?? fallback',
    subList: 'items.slice(from, to)',
  },
  map: {
    'put add': 'map.set(key, value)',
    'contains containsKey includes': 'map.has(key)',
    'remove pop': 'map.delete(key)',
    'items entrySet': 'map.entries()',
    keySet: 'map.keys()',
    getOrDefault: 'map.get(key) ?? fallback',
    'setdefault putIfAbsent computeIfAbsent': 'if (!map.has(key)) map.set(key, value)',
    isEmpty: 'map.size === 0',
    'filter map find some sort': '[...map.values()]',
  },
  set: {
    'push append': 'set.add(item)',
    'contains includes': 'set.has(item)',
    'remove discard': 'set.delete(item)',
    isEmpty: 'set.size === 0',
    'filter map find some sort': '[...set]',
  },
  string: {
    startswith: 'text.startsWith(prefix)',
    endswith: 'text.endsWith(suffix)',
    lower: 'text.toLowerCase()',
    upper: 'text.toUpperCase()',
    strip: 'text.trim()',
    contains: 'text.includes(part)',
    find: 'text.indexOf(part)',
    join: 'items.join(separator)',
    isEmpty: "text === ''",
    format: "'text' + x",
    compareTo: 'a < b ? -1 : a > b ? 1 : 0',
  },
  object: {
    'get getOrDefault': 'object[key] ?? fallback',
    'set put': 'object[key] = value',
    'has containsKey includes': 'key in object',
    'items entries entrySet forEach': 'Object.entries(object)',
    'keys keySet': 'Object.keys(object)',
    values: 'Object.values(object)',
    update: 'Object.assign(object, other)',
    'copy clone': 'structuredClone(object)',
  },
};

function lookUp(equivalents: Equivalents, name: string): string | undefined {
  const key = Object.keys(equivalents).find(
    (names) => names.includes(name) && names.split(' ').includes(name),
  );
  return key && equivalents[key];
}

function findSizeFix(access: Node): string | false {
  const { object, property } = splitAccess(access);
  const isCalled = access.parent?.name === 'CallExpression';
  if (is(object, 'map', 'set')) return (isCalled || property !== 'size') && '.size';
  if (is(object, 'array', 'string')) return (isCalled || property !== 'length') && '.length';
  return (
    is(object, 'object') && inferType(object).includes('Record<') && 'Object.keys(object).length'
  );
}
