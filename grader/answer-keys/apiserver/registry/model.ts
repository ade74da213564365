// Supports model-based tests of the registry. Random requests run against both the learner's code
// and RegistryModel, and the outcomes are compared as strings.
import type { Unstructured } from 'course/kit';
import * as fc from 'fast-check';
import type { Registry } from '#exercise/apiserver/registry';
import type { BatchOutcome, BatchStep } from '#suite';

type ObjectKey = `${string}/${string}`;

/**
 * A random request. `size` is an arbitrary value for the spec or status, `held` means that the
 * object has a finalizer, and `version` is the resourceVersion that the client sends, if any.
 */
export type Action =
  | {
      readonly do: 'create';
      readonly name: ObjectKey;
      readonly size: number;
      readonly held: boolean;
    }
  | {
      readonly do: 'update' | 'updateStatus';
      readonly name: ObjectKey;
      readonly size: number;
      readonly held: boolean;
      readonly version?: number;
    }
  | {
      readonly do: 'delete';
      readonly name: ObjectKey;
      readonly grace?: number;
      readonly version?: number;
    };

const name = fc.constantFrom<ObjectKey>(
  ...(['dev/web', 'dev/web', 'dev/web2', 'dev2/web'] as const),
);
const size = fc.integer({ min: 1, max: 2 });
const version = fc.option(fc.integer({ min: 2, max: 7 }), { nil: undefined, freq: 2 });
const grace = fc.constantFrom(undefined, 0, 10, 20);

/** Generates request histories. Versions are random, so some are current and some are stale. */
export const anyHistory = fc.array(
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

/**
 * What a client lists and watches: one namespace or all (''), and objects of one size or any. The
 * watch starts after `after` requests.
 */
interface View {
  readonly namespace: string;
  readonly size: number | undefined;
  readonly after: number;
  readonly resourceVersion: string | undefined;
}

export const anyView: fc.Arbitrary<View> = fc.record({
  namespace: fc.constantFrom('', 'dev'),
  size: fc.constantFrom(undefined, 1),
  after: fc.integer({ min: 0, max: 12 }),
  resourceVersion: fc.constantFrom('1', undefined),
});

/** Converts a view to the arguments of `list` and `watch`. */
export function toViewArgs({ namespace, size, resourceVersion }: View) {
  const selector = size === undefined ? {} : { fieldSelector: `spec.size=${size}` };
  return {
    list: [namespace, selector],
    watch: [namespace, { ...selector, ...(resourceVersion && { resourceVersion }) }],
  };
}

export function formatAction(action: Action): string {
  const details = [
    'size' in action && `size ${action.size}`,
    'held' in action && (action.held ? 'a finalizer' : 'no finalizer'),
    'grace' in action && action.grace !== undefined && `gracePeriodSeconds ${action.grace}`,
    'version' in action && action.version && `resourceVersion ${action.version}`,
  ].filter(Boolean);
  return `${action.do} ${action.name}${details.length > 0 ? ` with ${details.join(', ')}` : ''}`;
}

/** Converts an action to a batched call on the registry. */
export function toBatchStep(action: Action, registry: Registry): BatchStep {
  const [namespace, name] = action.name.split('/');
  const resourceVersion =
    'version' in action && action.version ? String(action.version) : undefined;
  if (action.do === 'delete') {
    const options = {
      ...(action.grace !== undefined && { gracePeriodSeconds: action.grace }),
      ...(resourceVersion && { preconditions: { resourceVersion } }),
    };
    return { on: registry, method: 'delete', args: [namespace, name, options] };
  }
  const object: Unstructured = {
    metadata: {
      name,
      namespace,
      finalizers: action.held ? ['x/y'] : [],
      ...(resourceVersion && { resourceVersion }),
    },
    spec: { size: action.size },
    status: { size: action.size },
  };
  return { on: registry, method: action.do, args: [object] };
}

/** Summarizes a call's outcome as either the error's reason or the object's relevant fields. */
export function formatOutcome(outcome: BatchOutcome | undefined): string {
  if (!outcome) return 'nothing';
  if ('error' in outcome) {
    const { name, reason, message } = outcome.error as Error & { reason?: string };
    if (name === 'NotImplemented') throw outcome.error;
    return reason || message;
  }
  const object = outcome.value as Unstructured | undefined;
  if (!object) return 'gone';
  const { namespace, name, generation, resourceVersion, finalizers, deletionGracePeriodSeconds } =
    object.metadata ?? {};
  return formatEntry({
    name: `${namespace}/${name}`,
    generation: generation ?? 0,
    version: Number(resourceVersion),
    size: (object.spec as { size?: number })?.size ?? 0,
    status: (object.status as { size?: number })?.size,
    held: (finalizers ?? []).length > 0,
    grace: deletionGracePeriodSeconds,
  });
}

/**
 * A stored object. `grace` is its grace period in seconds, and is set only while it's being
 * deleted.
 */
interface Entry {
  readonly name: string;
  readonly generation: number;
  readonly version: number;
  readonly size: number;
  readonly status: number | undefined;
  readonly held: boolean;
  readonly grace: number | undefined;
}

function formatEntry({ name, generation, version, size, status, held, grace }: Entry): string {
  return [
    `${name}: generation ${generation}, resourceVersion ${version}, spec.size ${size}`,
    status === undefined ? 'no status' : `status.size ${status}`,
    held ? 'a finalizer' : 'no finalizer',
    grace === undefined ? 'not being deleted' : `being deleted in ${grace} s`,
  ].join(', ');
}

/** A model of a registry with no concurrent writers: just a map and a revision counter. */
export class RegistryModel {
  readonly #entries = new Map<string, Entry>();
  #revision = 1;

  /** Returns the objects in a view, sorted by key. */
  list({ namespace, size }: View): string[] {
    return [...this.#entries.values()]
      .filter((each) => namespace === '' || each.name.startsWith(`${namespace}/`))
      .filter((each) => size === undefined || each.size === size)
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(formatEntry);
  }

  run(action: Action): string {
    const entry = this.#entries.get(action.name);
    if (action.do === 'create') return entry ? 'AlreadyExists' : this.#create(action);
    if (!entry) return 'NotFound';
    if (action.version !== undefined && action.version !== entry.version) return 'Conflict';
    if (action.do === 'updateStatus') return this.#write(entry, { status: action.size });
    if (action.do === 'delete') return this.#delete(entry, action.grace);
    const { size, held } = action;
    if (entry.grace === 0 && !held) return this.#finalize(entry, { size, held });
    return this.#write(entry, { size, held });
  }

  #create({ name, size, held }: Action & { do: 'create' }): string {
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
    return formatEntry(entry);
  }

  #write(entry: Entry, change: Partial<Entry>): string {
    const next = { ...entry, ...change };
    if (formatEntry(next) === formatEntry(entry)) return formatEntry(entry);
    const bumpsGeneration =
      next.size !== entry.size || (entry.grace === undefined && 'grace' in change);
    const generation = entry.generation + (bumpsGeneration ? 1 : 0);
    const written = { ...next, generation, version: ++this.#revision };
    this.#entries.set(entry.name, written);
    return formatEntry(written);
  }

  #delete(entry: Entry, requestedGrace: number | undefined): string {
    const grace =
      entry.grace === undefined
        ? (requestedGrace ?? 0)
        : Math.min(entry.grace, requestedGrace ?? entry.grace);
    if (grace > 0 || entry.held) return this.#write(entry, { grace });
    this.#revision += 1;
    this.#entries.delete(entry.name);
    return 'gone';
  }

  /**
   * Deletes an object because an update removed its last finalizer. Returns the object as it would
   * have been written.
   */
  #finalize(entry: Entry, change: Partial<Entry>): string {
    this.#revision += 1;
    this.#entries.delete(entry.name);
    const next = { ...entry, ...change };
    const generation = entry.generation + (next.size === entry.size ? 0 : 1);
    return maskVersion(formatEntry({ ...next, generation }));
  }
}

const versionPattern = /resourceVersion [^,]+/;

/** Replaces the resourceVersion in a formatted object with a placeholder. */
export function maskVersion(text: string): string {
  return text.replace(versionPattern, 'any resourceVersion');
}
