import type * as ts from 'typescript/sync';
import {
  type CollectionType,
  type DeclaredExports,
  type DeclaredType,
  type Direction,
  type Field,
  opposite,
} from '../../boundary/declared/declared-type.ts';

/** A type with a field from these files belongs to the Kubernetes API and is never narrowed. */
const kubernetesFiles = /\/kubernetes-types\/|\/kit[\w-]*\/kubernetes(\.d)?\.ts$/;
/** The methods in these kit files send requests to the apiserver or etcd. */
const requestFiles = /\/kit[\w-]*\/(client|etcd|lease|list-watch|registry)(\.d)?\.ts$/;
const stubFiles = /\/stub\.ts$/;
const standardLibraryFiles = /\/lib\.[\w.]+\.d\.ts$/;

/**
 * Learners implement these interfaces, and the informer exercise tests that their methods are
 * called with the right `this`.
 */
const unboundInterfaces = new Set<string | undefined>(['Controller', 'ResourceEventHandler']);

const collections = new Map<string | undefined, CollectionType['kind']>([
  ['Array', 'list'],
  ['ReadonlyArray', 'list'],
  ['Iterable', 'iterable'],
  ['Map', 'map'],
  ['ReadonlyMap', 'map'],
  ['Set', 'set'],
  ['ReadonlySet', 'set'],
]);

/**
 * Converts the compiler's types for an exercise's stub to DeclaredTypes, a runtime description that
 * is used to narrow the learner's results: to strip the fields that the stub doesn't declare. A
 * type with nothing to narrow becomes null, so it costs nothing at run time. The exception is
 * an object with methods that enters the file, because its methods have to be bound.
 *
 * The direction is `out` for values that leave the learner's file and `in` for those that enter it.
 * It flips for a function's parameters. A `live` object has methods, so it's proxied, not copied.
 */
export class TypeReader {
  /** The ids of the data types seen so far, by direction. */
  readonly seenIds = { in: new Set<string>(), out: new Set<string>() };
  private readonly cache = new Map<string, DeclaredType>();
  private requestReader: TypeReader | undefined;

  /**
   * `bothWays` holds the ids of the data types that go both in and out. Finding them takes a first
   * pass.
   */
  constructor(
    private readonly compiler: typeof ts,
    private readonly checker: ts.Checker,
    private readonly bothWays: ReadonlySet<string> = new Set(),
    private readonly isForRequests = false,
  ) {}

  readSymbols(symbols: readonly ts.Symbol[], direction: Direction): DeclaredExports {
    const read = (symbol: ts.Symbol) =>
      this.findReader(symbol, direction).read(this.checker.getTypeOfSymbol(symbol), direction);
    return Object.fromEntries(symbols.map((symbol) => [symbol.name, read(symbol)]));
  }

  private findReader(symbol: ts.Symbol, direction: Direction): TypeReader {
    const sendsRequests =
      direction === 'in' && isDeclaredIn(symbol, requestFiles) && this.isFunction(symbol);
    if (this.isForRequests || !sendsRequests) return this;
    this.requestReader ??= new TypeReader(this.compiler, this.checker, new Set(), true);
    return this.requestReader;
  }

  private read(type: ts.Type | undefined, direction: Direction): DeclaredType {
    if (!type) return null;
    const key = `${type.id} ${direction}`;
    if (!this.cache.has(key)) {
      // A recursive reference isn't narrowed.
      this.cache.set(key, null);
      this.cache.set(key, this.readUncached(type, direction));
    }
    return this.cache.get(key)!;
  }

  private readUncached(type: ts.Type, direction: Direction): DeclaredType {
    if (type.isUnionType()) return this.readUnion(type.getTypes().filter(isObject), direction);
    if (!isObject(type)) return null;
    const signature = this.findSignature(type);
    if (signature) return this.readSignature(signature, direction);
    const symbol = type.getSymbol();
    const kind = collections.get(symbol?.name);
    if (kind && type.isTypeReference())
      return this.readCollection(
        kind,
        this.checker.getTypeArguments(type)[kind === 'map' ? 1 : 0],
        direction,
      );
    const [index] = this.checker.getIndexInfosOfType(type);
    if (index)
      return this.readCollection(
        this.checker.isTupleType(type) ? 'list' : 'record',
        index.valueType,
        direction,
      );
    return this.readObject(type, direction);
  }

  /** A union isn't narrowed unless all its object members can be. */
  private readUnion(types: readonly ts.Type[], direction: Direction): DeclaredType {
    const members = types.map((type) => this.read(type, direction));
    if (members.length <= 1) return members[0] ?? null;
    return members.every((member) => member !== null) ? { kind: 'union', members } : null;
  }

  private readSignature(signature: ts.Signature, direction: Direction): DeclaredType {
    const parameters = signature
      .getParameters()
      .map((parameter) => this.read(this.checker.getTypeOfSymbol(parameter), opposite[direction]));
    const result = this.read(this.checker.getReturnTypeOfSignature(signature), direction);
    return result || parameters.some(Boolean) ? { kind: 'function', parameters, result } : null;
  }

  private readCollection(
    kind: CollectionType['kind'],
    type: ts.Type | undefined,
    direction: Direction,
  ): DeclaredType {
    const item = this.read(type, direction);
    if (kind === 'iterable' && direction === 'out') return { kind, item };
    if (!item) return null;
    if (direction === 'out') return { kind, item };
    // Use a proxy, because a copy would hide the learner's changes to the argument.
    if (kind === 'list' && isLive(item)) return { kind: 'live', members: {}, item };
    return kind === 'list' || kind === 'record' ? { kind, item } : null;
  }

  private readObject(type: ts.Type, direction: Direction): DeclaredType {
    const properties = this.checker.getPropertiesOfType(type);
    const symbols = properties.filter(({ name }) => !/^(#|__[#@])/.test(name));
    const isForeign = (symbol: ts.Symbol) =>
      isDeclaredIn(symbol, kubernetesFiles) || isDeclaredIn(symbol, standardLibraryFiles);
    if (symbols.length === 0 || symbols.some(isForeign)) return null;
    const members = this.readSymbols(symbols, direction);
    const types = Object.values(members);
    // The keys of a type like `Record<'a' | 'b', Value>` have no declarations.
    if (symbols.every(({ declarations }) => declarations.length === 0))
      return types[0] ? { kind: 'record', item: types[0] } : null;
    const hasMethods = symbols.some((symbol) => this.isFunction(symbol)) || types.some(isLive);
    if (hasMethods && direction === 'in' && !this.isLearnersOwn(type))
      return { kind: 'live', members, isProvided: true };
    if (hasMethods) return types.some(Boolean) ? { kind: 'live', members } : null;
    const id = Object.keys(members).sort().join();
    this.seenIds[direction].add(id);
    const goesBothWays = this.bothWays.has(id);
    if (direction === 'in' && !goesBothWays && !types.some(Boolean)) return null;
    const fields = symbols.map((each) => [each.name, this.readField(each, members[each.name]!)]);
    const isRequest = this.isForRequests;
    return { kind: 'data', id, fields: Object.fromEntries(fields), goesBothWays, isRequest };
  }

  private isLearnersOwn(type: ts.Type): boolean {
    const symbol = type.getSymbol();
    const isClass = symbol && (symbol.flags & this.compiler.SymbolFlags.Class) !== 0;
    return isClass ? isDeclaredIn(symbol, stubFiles) : unboundInterfaces.has(symbol?.name);
  }

  private readField(symbol: ts.Symbol, type: DeclaredType): Field {
    const { SymbolFlags, TypeFlags } = this.compiler;
    const alternatives = this.listAlternatives(symbol);
    const optionalFlags = TypeFlags.Undefined | TypeFlags.Any | TypeFlags.Unknown;
    const literals = alternatives.flatMap((each) => (each.isLiteralType() ? [each.value] : []));
    return {
      type,
      isOptional: (symbol.flags & SymbolFlags.Optional) !== 0,
      isNeeded: alternatives.every(({ flags }) => (flags & optionalFlags) === 0),
      ...(literals.length === alternatives.length && { literals }),
    };
  }

  private listAlternatives(symbol: ts.Symbol): readonly ts.Type[] {
    const type = this.checker.getTypeOfSymbol(symbol)!;
    return type.isUnionType() ? type.getTypes() : [type];
  }

  private isFunction(symbol: ts.Symbol): boolean {
    return this.listAlternatives(symbol).some((type) => isObject(type) && this.findSignature(type));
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

function isDeclaredIn({ declarations }: ts.Symbol, files: RegExp): boolean {
  return declarations.some(({ path }) => files.test(path));
}
