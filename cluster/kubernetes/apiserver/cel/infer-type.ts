import { environment, step } from './functions/all.ts';
import { type Part, pointTo, type Syntax } from './syntax.ts';
import { bool, dyn, fits, type Type, tellType, typeOfField } from './types.ts';

/** The types of the names that an expression can use. */
export type Scope = ReadonlyMap<string, Type>;

/** Names that stand for types: `type(x) == string`. */
const typeNames = ['bool', 'bytes', 'double', 'int', 'list', 'map', 'null_type', 'string', 'type'];

/** What the library evaluates itself, so that it is no function. */
const logic = new Set(['_&&_', '_||_', '!_', '@not_strictly_false']);

/**
 * The type of an expression's result. Mistakes are told to `complain`, and the rest is looked at all the same.
 * Settled by cel-go checker/checker.go.
 */
export function inferType(syntax: Syntax, scope: Scope, complain: (text: string) => void): Type {
  const tell = (part: Part, what: string) => {
    complain(pointTo(syntax.text, syntax.offsetOf(part), what));
    return dyn;
  };
  return inferPart(syntax.root, scope, tell);
}

type Tell = (part: Part, what: string) => Type;

function inferPart(part: Part, scope: Scope, tell: Tell): Type {
  const { case: kind, value } = part.exprKind;
  const infer = (each: Part | undefined, names = scope) => inferPart(each!, names, tell);
  switch (kind) {
    case 'constExpr':
      return { name: constants[value.constantKind.case ?? ''] ?? 'dyn' };
    case 'identExpr':
      if (typeNames.includes(value.name)) return { name: 'type' };
      return (
        scope.get(value.name) ??
        tell(part, `undeclared reference to '${value.name}' (in container '')`)
      );
    case 'selectExpr': {
      const field = typeOfField(infer(value.operand), value.field);
      if (!field) return tell(part, `undefined field '${value.field}'`);
      return value.testOnly ? bool : field;
    }
    case 'listExpr': {
      const [first = dyn, ...others] = value.elements.map((each) => infer(each));
      return { name: 'list', of: others.every(({ name }) => name === first.name) ? first : dyn };
    }
    case 'structExpr':
      for (const { value: each } of value.entries) infer(each);
      return { name: 'map', of: dyn };
    case 'comprehensionExpr': {
      const range = infer(value.iterRange);
      const item = 'of' in range && range.name === 'list' ? range.of : dyn;
      const names = new Map([
        ...scope,
        [value.accuVar, infer(value.accuInit)],
        [value.iterVar, item],
      ]);
      infer(value.loopStep, names);
      return infer(value.result, names);
    }
    case 'callExpr':
      return inferCall(part, value, infer, tell);
    default:
      return dyn;
  }
}

const constants: Readonly<Record<string, string>> = {
  boolValue: 'bool',
  bytesValue: 'bytes',
  doubleValue: 'double',
  int64Value: 'int',
  nullValue: 'null_type',
  stringValue: 'string',
  uint64Value: 'uint',
};

type Call = Extract<Part['exprKind'], { case: 'callExpr' }>['value'];

function inferCall(
  part: Part,
  { function: name, target, args }: Call,
  infer: (part: Part) => Type,
  tell: Tell,
): Type {
  const own = target && infer(target);
  const types = args.map((each) => infer(each));
  const refuse = () => {
    const given = `(${types.map(tellType).join(', ')})`;
    const applied = own ? `${tellType(own)}.${given}` : given;
    return tell(part, `found no matching overload for '${name}' applied to '${applied}'`);
  };
  if (name === step) return types[0]!;
  if (logic.has(name)) return types.every((each) => fits(each, 'bool')) ? bool : refuse();
  if (name === '_?_:_') {
    const [condition, yes, no] = types as [Type, Type, Type];
    if (!fits(condition, 'bool')) return refuse();
    return yes.name === no.name ? yes : dyn;
  }
  if (name === '_[_]') return inferItem(types as [Type, Type]) ?? refuse();
  const functions = [...(environment.funcs.find(name) ?? [])];
  if (functions.length === 0)
    return tell(part, `undeclared reference to '${name}' (in container '')`);
  const matching = functions.filter(
    (each) =>
      Boolean(each.target) === Boolean(own) &&
      (!own || fits(own, each.target!.name)) &&
      each.arguments.length === types.length &&
      each.arguments.every((wanted, i) => fits(types[i]!, wanted.name)),
  );
  if (matching.length === 0) return refuse();
  const [first] = matching;
  const isSure = matching.every(({ result }) => result.name === first!.result.name);
  return isSure ? simplify(first!.result.name) : dyn;
}

function inferItem([list, index]: [Type, Type]): Type | undefined {
  if ('of' in list)
    return fits(index, list.name === 'list' ? 'int' : 'string') ? list.of : undefined;
  return list.name === 'dyn' || list.name === 'object' ? dyn : undefined;
}

function simplify(name: string): Type {
  return name === 'list' || name === 'map' ? { name, of: dyn } : { name };
}
