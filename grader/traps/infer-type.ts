// Guesses types from annotations and initializers. Asking the compiler would be more precise, but
// it's optional, and the terminal's compiler only prints diagnostics.
import {
  findChild,
  findInitializer,
  functionPattern,
  listDefinitions,
  listResults,
  listUses,
  type Node,
  resolveVariable,
  splitAccess,
  splitCall,
  unwrap,
} from '../syntax/syntax-tree.ts';

/** Well-known fields of the kit's types, whose declarations aren't in the learner's file. */
const kitFields: readonly (readonly [RegExp, string])[] = [
  [/^(kvs|sandboxes|status\.containers|nodeInfo\.pods)$/, 'object[]'],
  [
    /^(containers|initContainers|containerStatuses|tolerations|taints|conditions|ownerReferences|matchExpressions|nodeSelectorTerms|ports|endpoints|volumes)$|(list|List|response|[iI]nfo|\))\.(items|events)$|[iI]nfo\.pods$/,
    'object[] | undefined',
  ],
  [/^(finalizers|verbs|apiGroups|accessModes)$/, 'string[] | undefined'],
  [/^(labels|annotations|matchLabels|nodeSelector)$/, 'Record<string, string> | undefined'],
  [
    /^(deletionTimestamp|creationTimestamp|nodeName|resourceVersion|phase)$|metadata[?!]?\.namespace$/,
    'string | undefined',
  ],
  [/^(replicas|priority)$/, 'number | undefined'],
  [/^(metadata|spec|template)$/, 'object | undefined'],
  [/^(length|size|revision|modRevision|createRevision)$/, 'number'],
];

const kindPatterns = {
  function: /^\((?!\().*\) =>/s,
  array: /\[\]$|^(readonly )?\[|^(Readonly)?Array\b/,
  map: /^(Readonly)?Map\b/,
  set: /^(Readonly)?Set\b/,
  object: /^(Readonly<|Partial<)?Record<|^\{|^object$/,
  iterator: /^Iterator$/,
  string: /^string$/,
  number: /^number$/,
  boolean: /^boolean$/,
};

type Kind = keyof typeof kindPatterns;

/** Returns whether an expression is known to be of one of these kinds, unless it's missing. */
export function is(node: Node | undefined, ...kinds: Kind[]): boolean {
  const type = stripNullish(inferType(node));
  if (type.replace(/[<({].*[>)}]/s, '').includes('|')) return false;
  const kind = Object.entries(kindPatterns).find(([, pattern]) => pattern.test(type))?.[0];
  return kinds.includes(kind as Kind);
}

export function isNullable(node: Node | undefined): boolean {
  return inferType(node) !== stripNullish(inferType(node));
}

/** Returns whether an expression reads a field of `options`, where the kit makes all of them optional. */
export function isOption(node: Node | undefined): boolean {
  const declaration = node?.name === 'VariableName' && resolveVariable(node)?.parent;
  return declaration && declaration.name === 'PatternProperty'
    ? !findChild(declaration, 'Equals') && /\} = options;?$/.test(declaration.parent!.parent!.text)
    : /^options\??\.\w+$/.test(node?.text ?? '');
}

/** Detects a Map that's only ever used like a plain object, which works. */
export function isUsedAsObject(node: Node): boolean {
  const uses = listUses(node, node.file.nodes[0]);
  const isIndexed = ({ parent }: Node) => splitAccess(parent).index !== undefined;
  const isObjectUse = (use: Node) =>
    isIndexed(use) ||
    findChild(use.parent, 'in') ||
    use.parent!.text.startsWith(`${use.text} = new `) ||
    /^Object\.(keys|values|entries)$/.test(splitCall(use.parent?.parent).callee);
  const isOwn = node.text.startsWith('this.') || findInitializer(node)?.text.endsWith('()');
  return !!isOwn && uses.some(isIndexed) && uses.every(isObjectUse);
}

const cache = new WeakMap<Node, string>();

/** Returns an expression's type as TypeScript would spell it, or '' if it's unknown. */
export function inferType(expression: Node | undefined): string {
  const node = unwrap(expression);
  if (!node) return '';
  if (!cache.has(node)) {
    // A definition that refers to itself finds this entry, which ends the recursion.
    cache.set(node, '');
    cache.set(
      node,
      computeType(node).replace(/^\w+(?=$| \|)/, (name) => expandAlias(node, name)),
    );
  }
  return cache.get(node)!;
}

/** Returns the type of an array's or a Set's elements, or of a Map's or a record's values. */
export function inferElementType(node: Node | undefined): string {
  const pattern =
    /^(?:readonly )?(.*)\[\]$|^\w*(?:Array|Set)<(.*)>$|^\w*(?:Map|Record)<\w+, ?(.*)>$/s;
  const type = stripNullish(inferType(node)).replace(/^Readonly<(.*)>$/s, '$1');
  return pattern.exec(type)?.slice(1).join('') ?? '';
}

function stripNullish(type: string): string {
  return type.replace(/( ?\| ?(undefined|null))+$/, '');
}

function expandAlias({ file }: Node, name: string): string {
  const declaration = file.definitions.get(name)?.[0]?.parent;
  if (declaration?.name === 'InterfaceDeclaration') return 'object';
  return declaration?.name === 'TypeAliasDeclaration' ? declaration.children.at(-1)!.text : name;
}

function computeType(node: Node): string {
  const [first, second, third] = node.children;
  switch (node.name) {
    case 'Number':
      return 'number';
    case 'String':
    case 'TemplateString':
      return 'string';
    case 'BooleanLiteral':
      return 'boolean';
    case 'ObjectExpression':
      return 'object';
    case 'ArrayExpression':
      if (is(second, 'map')) return '[][]';
      return `${first?.name === 'Spread' ? inferElementType(second) : stripNullish(inferType(first))}[]`;
    // Whoever writes `(a, b)` means a tuple.
    case 'SequenceExpression':
      return '[]';
    case 'NewExpression':
      return second?.text ?? '';
    case 'ArrowFunction':
      return getFunctionType(node);
    case 'VariableName':
      return getDeclaredType(resolveVariable(node));
    case 'MemberExpression':
      return getMemberType(node);
    case 'CallExpression':
      return getCallType(node);
    case 'BinaryExpression':
      if (second?.name === 'CompareOp') return 'boolean';
      if (second?.text === 'as') return third?.text ?? '';
      if (/^(\?\?|\|\|)$/.test(second?.text ?? ''))
        return third?.text === '[]'
          ? stripNullish(inferType(first)).replace(/^(any)?$/, '[]')
          : inferType(third);
      return /^[-*/%]$/.test(second?.text ?? '') ? 'number' : '';
    default:
      return '';
  }
}

function getFunctionType(node: Node): string {
  const [only, ...others] = listResults(node);
  const result =
    findChild(node, 'TypeAnnotation')?.children[0]?.text ??
    (others.length === 0 && is(only, 'array') ? inferType(only) : '');
  if (findChild(node, 'get') || findChild(node, 'set')) return result;
  return `() => ${findChild(node, 'async') ? 'Promise' : result}`;
}

function getDeclaredType(definition: Node | undefined): string {
  const parent = definition?.parent;
  if (!parent) return '';
  if (functionPattern.test(parent.name) || parent.name === 'MethodType')
    return getFunctionType(parent);
  if (parent.name === 'PatternProperty') {
    const type = getFieldType(parent.children[0]!);
    return findChild(parent, 'Equals') ? stripNullish(type) : type;
  }
  const following = parent.children.slice(parent.children.indexOf(definition) + 1);
  const isOptional = following[0]?.name === 'Optional';
  const [next, value] = following.slice(isOptional ? 1 : 0);
  if (next?.name === 'TypeAnnotation')
    return `${next.children[0]?.text}${isOptional ? ' | undefined' : ''}`;
  if (next?.name === 'Equals') return inferType(value);
  if (next?.name === 'of') return is(value, 'map') ? '[]' : inferElementType(value);
  const { object, property } = splitCall(parent.parent?.parent?.parent);
  const isElement =
    parent.children[0] === definition && /^(map|filter|find|some|every|forEach)$/.test(property);
  return isElement ? inferElementType(object) : '';
}

function getMemberType(node: Node): string {
  const { object, index, property } = splitAccess(node);
  const isRecord = /^(Readonly<)?Record</.test(inferType(object));
  if (index || isRecord) return `${inferElementType(object)} | undefined`;
  return property ? getFieldType(node.children[1]!) : '';
}

/** Looks a field up by its name alone, so all declarations of that name must agree. */
function getFieldType(name: Node): string {
  const isOwn = name.parent?.children[0]?.text === 'this';
  const types = listDefinitions(name)
    .filter((each) => each.name.endsWith('PropertyDefinition') && each.parent?.name !== 'Property')
    // A class's fields are nearly always private.
    .filter((each) => each.parent?.name !== 'PropertyDeclaration' || isOwn)
    .map((each) => getDeclaredType(each).replace(/^readonly /, ''));
  if (types.length > 0) return new Set(types).size === 1 ? types[0]! : '';
  // An untyped field of the learner's own class has nothing to do with the kit.
  if (isOwn) return '';
  const spellings = [name.text, name.parent?.text ?? ''];
  return kitFields.find(([pattern]) => spellings.some((text) => pattern.test(text)))?.[1] ?? '';
}

function getCallType(node: Node): string {
  const { object, property, callee, args } = splitCall(node);
  if (callee === 'Object.keys' || property === 'split') return 'string[]';
  if (callee === 'Array.from' && is(args[0], 'map') && !args[1]) return '[][]';
  if (/^(Object\.values|Array\.from)$/.test(callee))
    return `${args[1] ? '' : inferElementType(args[0])}[]`;
  if (callee === 'Object.entries' || property === 'flatMap') return '[]';
  if (/^(Math\.\w+|Number|parseInt|parseFloat)$/.test(callee)) return 'number';
  if (property === 'filter' && args.length > 1) return '';
  if (/^(filter|sort|toSorted|toReversed)$/.test(property)) return `${inferElementType(object)}[]`;
  if (/^(slice|concat)$/.test(property)) return stripNullish(inferType(object));
  if (property === 'map') return `${stripNullish(inferType(listResults(args[0])[0]))}[]`;
  if (/^(find|findLast|pop|shift|at)$/.test(property) || (property === 'get' && is(object, 'map')))
    return `${inferElementType(object)} | undefined`;
  if (/^(keys|values|entries)$/.test(property) && is(object, 'map', 'set')) return 'Iterator';
  if (object && object.text !== 'this' && !is(object, 'object')) return '';
  return /^\(.*?\) => (.*)$/s.exec(inferType(node.children[0]))?.[1] ?? '';
}
