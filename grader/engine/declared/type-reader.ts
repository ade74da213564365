import type * as ts from 'typescript/unstable/sync';
import {
  type CollectionType,
  type DeclaredExports,
  type DeclaredType,
  type Direction,
  type Field,
  opposite,
} from '../../boundary/declared/declared-type.ts';

/** A type with a field from these files is one of the Kubernetes API, and stays exact. */
const kubernetesFiles = /\/kubernetes-types\/|\/kit[\w-]*\/kubernetes(\.d)?\.ts$/;
/** The methods in these files of the kit send requests to the apiserver or to etcd. */
const requestFiles = /\/kit[\w-]*\/(client|etcd|lease|list-watch|registry)(\.d)?\.ts$/;
const languageFiles = /\/lib\.[\w.]+\.d\.ts$/;

const collections = new Map<string | undefined, CollectionType['kind']>([
  ['Array', 'list'],
  ['ReadonlyArray', 'list'],
  ['Iterable', 'iterable'],
  ['Map', 'map'],
  ['ReadonlyMap', 'map'],
  ['Set', 'set'],
  ['ReadonlySet', 'set'],
]);

/** Turns the compiler's types into declared types. All in which nothing can be narrowed becomes null, and costs no time later. */
export class TypeReader {
  /** Ids of the data types that were met, by direction. */
  readonly met = { in: new Set<string>(), out: new Set<string>() };
  private readonly known = new Map<string, DeclaredType>();
  private forRequests: TypeReader | undefined;

  /** `bothWays` has the ids of the data types that go in and out: only a first reading can tell them. */
  constructor(
    private readonly compiler: typeof ts,
    private readonly checker: ts.Checker,
    private readonly bothWays: ReadonlySet<string> = new Set(),
    private readonly isForRequests = false,
  ) {}

  readSymbols(symbols: readonly ts.Symbol[], to: Direction): DeclaredExports {
    const read = (symbol: ts.Symbol) =>
      this.findReader(symbol, to).read(this.checker.getTypeOfSymbol(symbol), to);
    return Object.fromEntries(symbols.map((symbol) => [symbol.name, read(symbol)]));
  }

  private findReader(symbol: ts.Symbol, to: Direction): TypeReader {
    const sendsRequests = to === 'in' && isFrom(symbol, requestFiles) && this.isFunction(symbol);
    if (this.isForRequests || !sendsRequests) return this;
    this.forRequests ??= new TypeReader(this.compiler, this.checker, new Set(), true);
    return this.forRequests;
  }

  private read(type: ts.Type | undefined, to: Direction): DeclaredType {
    if (!type) return null;
    const key = `${type.id} ${to}`;
    if (!this.known.has(key)) {
      // Where a type contains itself, it stays exact.
      this.known.set(key, null);
      this.known.set(key, this.readAnew(type, to));
    }
    return this.known.get(key)!;
  }

  private readAnew(type: ts.Type, to: Direction): DeclaredType {
    if (type.isUnionType()) return this.readUnion(type.getTypes().filter(isObject), to);
    if (!isObject(type)) return null;
    const signature = this.findSignature(type);
    if (signature) return this.readSignature(signature, to);
    const symbol = type.getSymbol();
    const kind = collections.get(symbol?.name);
    if (kind && type.isTypeReference())
      return this.readItems(kind, this.checker.getTypeArguments(type)[kind === 'map' ? 1 : 0], to);
    const [index] = this.checker.getIndexInfosOfType(type);
    if (index)
      return this.readItems(
        this.checker.isTupleType(type) ? 'list' : 'record',
        index.valueType,
        to,
      );
    return this.readObject(this.checker.getPropertiesOfType(type), to);
  }

  /** A value that may be of an exact type stays exact. */
  private readUnion(types: readonly ts.Type[], to: Direction): DeclaredType {
    const members = types.map((type) => this.read(type, to));
    if (members.length <= 1) return members[0] ?? null;
    return members.every((member) => member !== null) ? { kind: 'union', members } : null;
  }

  private readSignature(signature: ts.Signature, to: Direction): DeclaredType {
    const parameters = signature
      .getParameters()
      .map((parameter) => this.read(this.checker.getTypeOfSymbol(parameter), opposite[to]));
    const result = this.read(this.checker.getReturnTypeOfSignature(signature), to);
    return result || parameters.some(Boolean) ? { kind: 'function', parameters, result } : null;
  }

  private readItems(
    kind: CollectionType['kind'],
    type: ts.Type | undefined,
    to: Direction,
  ): DeclaredType {
    const item = this.read(type, to);
    if (kind === 'iterable' && to === 'out') return { kind, item };
    if (!item) return null;
    if (to === 'out') return { kind, item };
    // A copy would hide it if the learner's code changes its argument.
    if (kind === 'list' && isLive(item)) return { kind: 'live', members: {}, item };
    return kind === 'list' || kind === 'record' ? { kind, item } : null;
  }

  private readObject(all: readonly ts.Symbol[], to: Direction): DeclaredType {
    const symbols = all.filter(({ name }) => !/^(#|__[#@])/.test(name));
    const isForeign = (symbol: ts.Symbol) =>
      isFrom(symbol, kubernetesFiles) || isFrom(symbol, languageFiles);
    if (symbols.length === 0 || symbols.some(isForeign)) return null;
    const members = this.readSymbols(symbols, to);
    const types = Object.values(members);
    // Nobody declares the keys of `Record<'a' | 'b', Value>` one by one.
    if (symbols.every(({ declarations }) => declarations.length === 0))
      return types[0] ? { kind: 'record', item: types[0] } : null;
    if (symbols.some((symbol) => this.isFunction(symbol)) || types.some(isLive))
      return types.some(Boolean) ? { kind: 'live', members } : null;
    const id = Object.keys(members).sort().join();
    this.met[to].add(id);
    const goesBothWays = this.bothWays.has(id);
    if (to === 'in' && !goesBothWays && !types.some(Boolean)) return null;
    const fields = symbols.map((each) => [each.name, this.readField(each, members[each.name]!)]);
    const isRequest = this.isForRequests;
    return { kind: 'data', id, fields: Object.fromEntries(fields), goesBothWays, isRequest };
  }

  private readField(symbol: ts.Symbol, type: DeclaredType): Field {
    const { SymbolFlags, TypeFlags } = this.compiler;
    const choices = this.listChoices(symbol);
    const open = TypeFlags.Undefined | TypeFlags.Any | TypeFlags.Unknown;
    const literals = choices.flatMap((each) => (each.isLiteralType() ? [each.value] : []));
    return {
      type,
      isOptional: (symbol.flags & SymbolFlags.Optional) !== 0,
      isNeeded: choices.every(({ flags }) => (flags & open) === 0),
      ...(literals.length === choices.length && { literals }),
    };
  }

  private listChoices(symbol: ts.Symbol): readonly ts.Type[] {
    const type = this.checker.getTypeOfSymbol(symbol)!;
    return type.isUnionType() ? type.getTypes() : [type];
  }

  private isFunction(symbol: ts.Symbol): boolean {
    return this.listChoices(symbol).some((type) => isObject(type) && this.findSignature(type));
  }

  private findSignature(type: ts.Type): ts.Signature | undefined {
    const { Call, Construct } = this.compiler.SignatureKind;
    return (
      this.checker.getSignaturesOfType(type, Call)[0] ??
      this.checker.getSignaturesOfType(type, Construct)[0]
    );
  }
}

function isObject(type: ts.Type): boolean {
  return type.isObjectType() || (type.isIntersectionType() && type.getTypes().every(isObject));
}

function isLive(type: DeclaredType): boolean {
  return type?.kind === 'live' || type?.kind === 'function';
}

function isFrom({ declarations }: ts.Symbol, files: RegExp): boolean {
  return declarations.some(({ path }) => files.test(path));
}
