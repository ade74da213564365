import type { Unstructured } from 'course/kit';
import fc from 'fast-check';
import type { Registry } from '#exercise/apiserver/registry';
import type { BatchOutcome, BatchStep } from '#suite';

/** Namespace and name. */
type Name = `${string}/${string}`;

/** A random request. `since`: how many writes ago the client read the object; undefined: it names no resourceVersion. */
export type Act =
  | { readonly do: 'create'; readonly name: Name; readonly size: number; readonly held: boolean }
  | {
      readonly do: 'update' | 'updateStatus';
      readonly name: Name;
      readonly size: number;
      readonly held: boolean;
      readonly version?: number;
    }
  | {
      readonly do: 'delete';
      readonly name: Name;
      readonly grace?: number;
      readonly version?: number;
    };

const name = fc.constantFrom<Name>(...(['dev/web', 'dev/web', 'dev/web2', 'dev2/web'] as const));
const size = fc.integer({ min: 1, max: 2 });
const version = fc.option(fc.integer({ min: 2, max: 7 }), { nil: undefined, freq: 2 });
const grace = fc.constantFrom(undefined, 0, 10, 20);

/** Histories of requests; versions are guessed, so that some are right and some stale. */
export const acts = fc.array(
  fc.oneof(
    fc.record({ do: fc.constant('create' as const), name, size, held: fc.boolean() }),
    fc.record({ do: fc.constant('update' as const), name, size, held: fc.boolean(), version }),
    fc.record({
      do: fc.constant('updateStatus' as const),
      name,
      size,
      held: fc.boolean(),
      version,
    }),
    fc.record({ do: fc.constant('delete' as const), name, grace, version }),
  ),
  { minLength: 4, maxLength: 12 },
);

/** What a client sees: one namespace or all (''), objects of one size or of any. It begins to watch after some requests. */
interface View {
  readonly namespace: string;
  readonly size: number | undefined;
  readonly after: number;
  readonly resourceVersion: string | undefined;
}

export const views: fc.Arbitrary<View> = fc.record({
  namespace: fc.constantFrom('', 'dev'),
  size: fc.constantFrom(undefined, 1),
  after: fc.integer({ min: 0, max: 12 }),
  resourceVersion: fc.constantFrom('1', undefined),
});

/** The view as the arguments of a list or watch. */
export function argsOf({ namespace, size, resourceVersion }: View) {
  const selector = size === undefined ? {} : { fieldSelector: `spec.size=${size}` };
  return {
    list: [namespace, selector],
    watch: [namespace, { ...selector, ...(resourceVersion && { resourceVersion }) }],
  };
}

/** The request in a line. */
export function toldAct(act: Act): string {
  const facts = [
    'size' in act && `size ${act.size}`,
    'held' in act && (act.held ? 'a finalizer' : 'no finalizer'),
    'grace' in act && act.grace !== undefined && `gracePeriodSeconds ${act.grace}`,
    'version' in act && act.version && `resourceVersion ${act.version}`,
  ].filter(Boolean);
  return `${act.do} ${act.name}${facts.length > 0 ? ` with ${facts.join(', ')}` : ''}`;
}

/** The call that makes the request. */
export function stepOf(act: Act, registry: Registry): BatchStep {
  const [namespace, name] = act.name.split('/');
  const resourceVersion = 'version' in act && act.version ? String(act.version) : undefined;
  if (act.do === 'delete') {
    const options = {
      ...(act.grace !== undefined && { gracePeriodSeconds: act.grace }),
      ...(resourceVersion && { preconditions: { resourceVersion } }),
    };
    return { on: registry, method: 'delete', args: [namespace, name, options] };
  }
  const object: Unstructured = {
    metadata: {
      name,
      namespace,
      finalizers: act.held ? ['x/y'] : [],
      ...(resourceVersion && { resourceVersion }),
    },
    spec: { size: act.size },
    status: { size: act.size },
  };
  return { on: registry, method: act.do, args: [object] };
}

/** What a request gave, in short: the reason of a refusal, or what distinguishes the object. */
export function outcomeOf(outcome: BatchOutcome | undefined): string {
  if (!outcome) return 'nothing';
  if ('error' in outcome) {
    const { reason, message } = outcome.error as Error & { reason?: string };
    return reason || message;
  }
  const object = outcome.value as Unstructured | undefined;
  if (!object) return 'gone';
  const { namespace, name, generation, resourceVersion, finalizers, deletionGracePeriodSeconds } =
    object.metadata ?? {};
  return line({
    name: `${namespace}/${name}`,
    generation: generation ?? 0,
    version: Number(resourceVersion),
    size: (object.spec as { size?: number })?.size ?? 0,
    status: (object.status as { size?: number })?.size,
    held: (finalizers ?? []).length > 0,
    grace: deletionGracePeriodSeconds,
  });
}

interface Entry {
  readonly name: string;
  readonly generation: number;
  readonly version: number;
  readonly size: number;
  readonly status: number | undefined;
  readonly held: boolean;
  readonly grace: number | undefined;
}

function line({ name, generation, version, size, status, held, grace }: Entry): string {
  return [
    `${name}: generation ${generation}, resourceVersion ${version}, spec.size ${size}`,
    status === undefined ? 'no status' : `status.size ${status}`,
    held ? 'a finalizer' : 'no finalizer',
    grace === undefined ? 'not being deleted' : `being deleted in ${grace} s`,
  ].join(', ');
}

/** What a registry comes to when nobody else is there: a map and a counter. */
export class Model {
  readonly #entries = new Map<string, Entry>();
  #revision = 1;

  /** Those that a client sees, in the order of their keys. */
  list({ namespace, size }: View): string[] {
    return [...this.#entries.values()]
      .filter((each) => namespace === '' || each.name.startsWith(`${namespace}/`))
      .filter((each) => size === undefined || each.size === size)
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(line);
  }

  run(act: Act): string {
    const entry = this.#entries.get(act.name);
    if (act.do === 'create') return entry ? 'AlreadyExists' : this.#create(act);
    if (!entry) return 'NotFound';
    if (act.version !== undefined && act.version !== entry.version) return 'Conflict';
    if (act.do === 'updateStatus') return this.#write(entry, { status: act.size });
    if (act.do === 'delete') return this.#delete(entry, act.grace);
    const { size, held } = act;
    if (entry.grace === 0 && !held) return this.#letGo(entry, { size, held });
    return this.#write(entry, { size, held });
  }

  #create({ name, size, held }: Act & { do: 'create' }): string {
    const version = ++this.#revision;
    const entry = {
      name,
      size,
      held,
      version,
      generation: 1,
      status: undefined,
      grace: undefined,
    };
    this.#entries.set(name, entry);
    return line(entry);
  }

  #write(entry: Entry, change: Partial<Entry>): string {
    const next = { ...entry, ...change };
    if (line(next) === line(entry)) return line(entry);
    const counts = next.size !== entry.size || (entry.grace === undefined && 'grace' in change);
    const generation = entry.generation + (counts ? 1 : 0);
    const written = { ...next, generation, version: ++this.#revision };
    this.#entries.set(entry.name, written);
    return line(written);
  }

  #delete(entry: Entry, asked: number | undefined): string {
    const grace =
      entry.grace === undefined ? (asked ?? 0) : Math.min(entry.grace, asked ?? entry.grace);
    if (grace > 0 || entry.held) return this.#write(entry, { grace });
    this.#revision += 1;
    this.#entries.delete(entry.name);
    return 'gone';
  }

  /** The answer is what would have been written. */
  #letGo(entry: Entry, change: Partial<Entry>): string {
    this.#revision += 1;
    this.#entries.delete(entry.name);
    const next = { ...entry, ...change };
    const generation = entry.generation + (next.size === entry.size ? 0 : 1);
    return anyVersion(line({ ...next, generation }));
  }
}

const someVersion = /resourceVersion [^,]+/;

/** Leaves out of a line which version the object has. */
export function anyVersion(text: string): string {
  return text.replace(someVersion, 'any resourceVersion');
}
