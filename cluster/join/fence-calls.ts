import { ApiError, apiResources } from 'course/kit';
import * as v from 'valibot';

/** One piece of a path: a DNS subdomain, so never `..`, and without a slash, a percent or a question mark. */
const name = v.pipe(
  v.string(),
  v.maxLength(253),
  v.regex(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/),
);
const namespace = v.optional(v.union([v.literal(''), name]), '');
const option = v.optional(v.pipe(v.string(), v.maxLength(4096)));
/** People read it in a terminal, which obeys control characters. */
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

const unscheduled = v.object({
  type: v.literal('PodScheduled'),
  status: v.literal('False'),
  reason: v.picklist(['Unschedulable', 'SchedulerError']),
  message,
});

const conditions = v.pipe(
  v.array(v.looseObject({ type: v.string() })),
  v.transform((all): unknown => all.find(({ type }) => type === 'PodScheduled')),
  unscheduled,
);

/** All that the box can ask for. A field that is not named here is dropped. */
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

/** A call of the box that has the shape of something that a scheduler does. */
export type AllowedCall = v.InferOutput<typeof allowedCall>;

/** The call with these verbs. */
export type CallOf<Verb> = Extract<AllowedCall, { verb: Verb }>;

/** The answer to a call that the fence does not let through. */
export function refusal(why: string): ApiError {
  return new ApiError({ code: 403, reason: 'Forbidden', message: `Request blocked: ${why}.` });
}

/** A copy of the call with only the checked fields. Throws ApiError 403, which repeats no free text of the box. */
export function parseCall(call: unknown): AllowedCall {
  const { success, output, issues } = v.safeParse(allowedCall, call, { abortEarly: true });
  if (success) return output;
  const { verb, resource } = Object(call);
  const isWord = (word: unknown) => typeof word === 'string' && /^[a-zA-Z]{1,40}$/.test(word);
  const what = isWord(verb) && isWord(resource) ? `${verb} ${resource}` : 'make this call';
  const field = v.getDotPath(issues[0]) ?? 'verb';
  const how = ['verb', 'resource'].includes(field) ? '' : ` with this value of ${field}`;
  throw refusal(`your scheduler isn't allowed to ${what}${how}`);
}

/** The path of a resource, or of one of its objects. The names must have been checked. */
export function pathOf(resource: keyof typeof apiResources, namespace = '', name = ''): string {
  const { group, apiVersion, namespaced } = apiResources[resource];
  const within = namespaced && namespace && `namespaces/${encodeURIComponent(namespace)}`;
  const pieces = [group ? 'apis' : 'api', apiVersion, within, resource, encodeURIComponent(name)];
  return `/${pieces.filter(Boolean).join('/')}`;
}
