import { announce, announcedShape, isStandIn } from '../shape.ts';
import {
  type DataType,
  type DeclaredExports,
  type DeclaredType,
  type Direction,
  type FunctionType,
  type LiveType,
  opposite,
} from './declared-type.ts';
import {
  chooseMember,
  type Fields,
  isLiteral,
  isOfType,
  mapFields,
  mapItems,
  mapList,
} from './plain-values.ts';

const { apply, construct, get, ownKeys, set } = Reflect;
const { assign, create, getPrototypeOf, hasOwn, is, isExtensible } = Object;
const { isArray } = Array;

/**
 * The exports of a learner's file as all others see them: each value of the course's own types that leaves the file is a literal with
 * only the fields that the stub declares. Calls inside the file are not touched. What does not fit its type passes as it is, so that
 * a failure shows it whole.
 */
export function narrowExports<T extends object>(exported: T, types: DeclaredExports): T {
  const narrower = new Narrower();
  return new Proxy(exported, {
    get: (_, name) => narrower.pass(get(exported, name), findIn(types, name) ?? null, 'out'),
  });
}

/** A method that takes and gives nothing of the course's own types. It still needs its own `this`. */
const anyMethod: FunctionType = { kind: 'function', parameters: [], result: null };

class Narrower {
  /** What a copy or a proxy stands for. It takes its place again when it returns. */
  private readonly originals = { out: new WeakMap<object, object>(), in: new WeakMap() };
  private readonly proxies = new WeakMap<FunctionType | LiveType, WeakMap<object, object>>();
  /** Undeclared fields that the file was given, as `<id of the type> <name>`. They are the caller's, who may need them back. */
  private readonly callersFields: Record<string, true> = create(null);

  pass(value: unknown, type: DeclaredType, to: Direction): unknown {
    if (!isObject(value)) return value;
    const original = this.originals[opposite[to]].get(value);
    if (original) return original;
    switch (type?.kind) {
      case undefined:
        return value;
      case 'data':
        if (!isOfType(value, type)) return value;
        return to === 'out' ? this.narrow(value, type) : this.receive(value, type);
      case 'union':
        return this.pass(value, chooseMember(value, type), to);
      case 'function':
      case 'live':
        return this.findProxy(value, type, to);
      default:
        return mapItems(value, type!.kind, (item) => this.pass(item, type!.item, to));
    }
  }

  /** Gives the value itself if it has nothing to lose. */
  private narrow(value: Fields, type: DataType): Fields {
    const copy: Fields = {};
    let hasMore = !isLiteral(value);
    let differs = false;
    for (const name in value) {
      if (hasOwn(type.fields, name)) differs = this.copyField(value, copy, name, type) || differs;
      else if (type.isRequest || this.callersFields[`${type.id} ${name}`]) copy[name] = value[name];
      else hasMore = true;
    }
    // A loop does not find the getters of a class.
    for (const name in type.fields)
      if (!hasOwn(copy, name) && name in value) {
        this.copyField(value, copy, name, type);
        differs = true;
      }
    if (hasMore && type.goesBothWays) this.keepOriginal(copy, value);
    return hasMore || differs ? copy : value;
  }

  /** True if the copy has something else than the value. */
  private copyField(value: Fields, copy: Fields, name: string, { fields }: DataType): boolean {
    const item = value[name];
    if (item === undefined && fields[name]!.isOptional) return true;
    copy[name] = this.pass(item, fields[name]!.type, 'out');
    return !is(copy[name], item);
  }

  /** As a stand-in, the copy is known again when it returns to the box. */
  private keepOriginal(copy: object, original: object): void {
    this.originals.out.set(copy, original);
    announce(copy, { methods: [], getters: [] });
  }

  private receive(value: Fields, { id, fields }: DataType): Fields {
    return mapFields(value, (item, name) => {
      if (hasOwn(fields, name)) return this.pass(item, fields[name]!.type, 'in');
      this.callersFields[`${id} ${name}`] = true;
      return item;
    });
  }

  /** One value has one proxy, so it can be compared and be a key. */
  private findProxy(value: object, type: FunctionType | LiveType, to: Direction): object {
    if ((typeof value === 'function') !== (type.kind === 'function')) return value;
    if (!this.proxies.has(type)) this.proxies.set(type, new WeakMap());
    const known = this.proxies.get(type)!;
    if (known.has(value)) return known.get(value)!;
    const proxy =
      type.kind === 'live'
        ? this.wrapObject(value, type, to)
        : this.wrapFunction(value as () => unknown, type, to);
    known.set(value, proxy);
    this.originals[to].set(proxy, value);
    if (isStandIn(value)) announce(proxy, announcedShape(value));
    return proxy;
  }

  private wrapFunction(target: () => unknown, type: FunctionType, to: Direction): object {
    const passAll = (args: unknown[]) =>
      mapList(args, (arg, i) => this.pass(arg, type.parameters[i] ?? null, opposite[to]));
    const findThis = (self: object) =>
      this.originals.out.get(self) ?? this.originals.in.get(self) ?? self;
    const proxy: object = new Proxy(target, {
      apply: (_, self, args) =>
        this.pass(apply(target, findThis(self), passAll(args)), type.result, to),
      construct: (_, args, subclass) => {
        const made = construct(target, passAll(args), subclass === proxy ? target : subclass);
        return subclass === proxy ? (this.pass(made, type.result, to) as object) : made;
      },
    });
    return proxy;
  }

  private wrapObject(target: object, { members, item }: LiveType, to: Direction): object {
    const typeOf = (name: string | symbol, value: unknown): DeclaredType => {
      if (isArray(target)) return name in Array.prototype ? null : (item ?? null);
      const isMethod = typeof value === 'function' && name !== 'constructor';
      return findIn(members, name) ?? (isMethod ? anyMethod : null);
    };
    const isShown = (name: string | symbol) =>
      to === 'in' || isArray(target) || hasOwn(members, name);
    return new Proxy(thaw(target), {
      get: (_, name) => {
        const value = get(target, name);
        return this.pass(value, typeOf(name, value), to);
      },
      set: (_, name, value) => set(target, name, this.pass(value, null, opposite[to])),
      ownKeys: (thawed) => ownKeys(thawed).filter(isShown),
    });
  }
}

/** A proxy of a frozen object could only answer what the object holds. */
function thaw(target: object): object {
  if (isExtensible(target)) return target;
  return assign(isArray(target) ? [] : create(getPrototypeOf(target)), target);
}

function findIn(types: DeclaredExports, name: string | symbol): DeclaredType | undefined {
  return hasOwn(types, name) ? types[name as string] : undefined;
}

function isObject(value: unknown): value is object {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}
