import { ApiError, apiResources } from 'course/kit';
import * as v from 'valibot';

/**
 * A name that's safe as a path segment. It must be a DNS subdomain, which rules out `..`, `/`, `%`
 * and `?`.
 */
const name = v.pipe(
  v.string(),
  v.maxLength(253),
  v.regex(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/),
);
const namespace = v.optional(v.union([v.literal(''), name]), '');
const option = v.optional(v.pipe(v.string(), v.maxLength(4096)));
/** Truncates a message and strips control characters, because it's displayed in a terminal. */
const message = v.pipe(
  v.string(),
  v.transform((text) => text.slice(0, 1024).replace(/[\p{Cc}\p{Cf}\p{Cs}]/gu, ' ')),
);

const query = v.object({
  labelSelector: option,
  fieldSelector: option,
  resourceVersion: option,
  resourceVersionMatch: v.optional(v.picklist(['Exact', 'NotOlderThan'])),
  continue: option,
  limit: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
  allowWatchBookmarks: v.optional(v.boolean()),
});

const unscheduledCondition = v.object({
  type: v.literal('PodScheduled'),
  status: v.literal('False'),
  reason: v.picklist(['Unschedulable', 'SchedulerError']),
  message,
});

const conditions = v.pipe(
  v.array(v.looseObject({ type: v.string() })),
  v.transform((all): unknown => all.find(({ type }) => type === 'PodScheduled')),
  unscheduledCondition,
);

/** Every call that the sandbox may make. Fields that aren't listed here are dropped. */
const allowedCall = v.variant('verb', [
  v.object({
    verb: v.picklist(['list', 'watch']),
    resource: v.picklist(['nodes', 'pods']),
    namespace,
    query: v.optional(query, {}),
  }),
  v.object({ verb: v.literal('bind'), resource: v.literal('pods'), namespace, name, body: name }),
  v.object({
    verb: v.literal('updateStatus'),
    resource: v.literal('pods'),
    body: v.object({
      metadata: v.object({ namespace, name, uid: v.string() }),
      status: v.object({ conditions }),
    }),
  }),
  v.object({
    verb: v.literal('create'),
    resource: v.literal('events'),
    body: v.object({
      involvedObject: v.object({ kind: v.literal('Pod'), namespace, name, uid: v.string() }),
      reason: v.picklist(['Scheduled', 'FailedScheduling']),
      message,
    }),
  }),
]);

/** A validated call from the sandbox. */
export type AllowedCall = v.InferOutput<typeof allowedCall>;

/** Narrows AllowedCall to the given verbs. */
export type CallOf<Verb> = Extract<AllowedCall, { verb: Verb }>;

/** Creates the 403 error for a call that the request filter blocks. */
export function blockedError(reason: string): ApiError {
  return new ApiError({ code: 403, reason: 'Forbidden', message: `Request blocked: ${reason}.` });
}

/**
 * Validates a call and returns a copy with only the known fields. Throws a 403 ApiError that never
 * echoes free-form text from the sandbox.
 */
export function parseCall(call: unknown): AllowedCall {
  const { success, output, issues } = v.safeParse(allowedCall, call, { abortEarly: true });
  if (success) return output;
  const { verb, resource } = Object(call);
  const isWord = (word: unknown) => typeof word === 'string' && /^[a-zA-Z]{1,40}$/.test(word);
  const action = isWord(verb) && isWord(resource) ? `${verb} ${resource}` : 'make this call';
  const field = v.getDotPath(issues[0]) ?? 'verb';
  const detail = ['verb', 'resource'].includes(field) ? '' : ` with this value of ${field}`;
  throw blockedError(`your scheduler isn't allowed to ${action}${detail}`);
}

/**
 * Returns the API path of a resource or one of its objects. The names must already be validated.
 */
export function pathOf(resource: keyof typeof apiResources, namespace = '', name = ''): string {
  const { group, apiVersion, namespaced } = apiResources[resource];
  const namespaceSegment = namespaced && namespace && `namespaces/${encodeURIComponent(namespace)}`;
  const segments = [
    group ? 'apis' : 'api',
    apiVersion,
    namespaceSegment,
    resource,
    encodeURIComponent(name),
  ];
  return `/${segments.filter(Boolean).join('/')}`;
}
