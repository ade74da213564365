import { type Fault, findFaults } from './find-faults.ts';

type Call = (...args: unknown[]) => unknown;

/** A fault, and whether its input was drawn by fast-check. */
export interface SeenFault extends Fault {
  readonly isDrawn: boolean;
}

const faults = new Map<string, SeenFault>();
const watched = new WeakSet<object>();
/** How many calls of the graded code have begun and not ended. */
let depth = 0;
let drawing = false;

/** The faults since this was last called, one for each rule. */
export function takeFaults(): SeenFault[] {
  const taken = [...faults.values()];
  faults.clear();
  return taken;
}

/** Says whether the input that comes from now on is random. */
export function setDrawing(value: boolean): void {
  drawing = value;
}

/** The exports of a reference, whose input is looked at: arguments, and what its listers and clients answer. */
export function watchInput(file: Record<string, unknown>): Record<string, unknown> {
  const entries = Object.entries(file).map(([name, value]) => [
    name,
    typeof value === 'function' ? watchExport(name, value as Call) : value,
  ]);
  return Object.fromEntries(entries);
}

function watchExport(name: string, exported: Call): Call {
  for (const method of Object.getOwnPropertyNames(exported.prototype ?? {}))
    if (method !== 'constructor')
      wrapMethod(exported.prototype, method, (args, call) => enter(method, args, call));
  const proxy: Call = new Proxy(exported, {
    apply: (_, self, args) => enter(name, args, () => exported.apply(self, args)),
    construct: (_, args, subclass) =>
      enter(name, args, () =>
        Reflect.construct(exported, args, subclass === proxy ? exported : subclass),
      ),
  });
  return proxy;
}

/** What the reference hands to its own methods is no input. */
function enter<T>(name: string, args: readonly unknown[], call: () => T): T {
  if (depth === 0)
    for (const [i, arg] of args.entries()) {
      note(`argument ${i + 1} of ${name}`, arg);
      watchReaders(arg, 2);
    }
  depth++;
  try {
    return call();
  } finally {
    depth--;
  }
}

function watchReaders(value: unknown, levels: number): void {
  if (typeof value !== 'object' || value === null || Symbol.iterator in value) return;
  for (const method of ['get', 'list'])
    wrapMethod(
      Object.hasOwn(value, method) ? value : Object.getPrototypeOf(value),
      method,
      (_, call) => {
        const answer = call();
        if (depth > 0) note(`the answer of ${method}`, answer);
        return answer;
      },
    );
  if (levels > 0) for (const item of Object.values(value)) watchReaders(item, levels - 1);
}

/** In place, because a proxy would be another object than the one that the suite knows. */
function wrapMethod(
  owner: object | null,
  name: string,
  around: (args: unknown[], call: () => unknown) => unknown,
): void {
  const method: unknown = Object.getOwnPropertyDescriptor(owner ?? {}, name)?.value;
  if (typeof method !== 'function' || watched.has(method)) return;
  const wrapped = new Proxy(method, {
    apply: (_, self, args) => around(args, () => method.apply(self, args)),
  });
  watched.add(wrapped);
  Reflect.set(owner!, name, wrapped);
}

function note(place: string, value: unknown): void {
  for (const { rule, example } of findFaults(value))
    faults.set(`${drawing} ${rule}`, {
      rule,
      example: `${example}, in ${place}`,
      isDrawn: drawing,
    });
}
