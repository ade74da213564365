import type { Unstructured } from 'course/kit';
import { joinClauses, joinSentences, msg, t } from '#simulation';

export const namespace = 'dev';
export const verbs = ['create', 'update', 'delete', 'list'] as const;
export const names = ['db', 'web'] as const;
export const tiers = ['front', 'back'] as const;
/**
 * The values for `spec.replicas`. Undefined omits the field, -1 fails validation, and 50 is denied
 * by admission.
 */
export const replicaCounts = [3, 1, undefined, -1, 50] as const;

/** The tokens that a request can authenticate with. */
export const tokens = ['ann', 'bob', 'expired', 'none'] as const;
export type TokenName = (typeof tokens)[number];

/** How the narration refers to each token. */
export const tokenLabels: Readonly<Record<TokenName, string>> = {
  ann: msg('ann’s token'),
  bob: msg('bob’s token'),
  expired: msg('an expired token'),
  none: msg('no token'),
};

/** A request that the user can edit before it's sent. */
export interface ApiRequest {
  readonly token: TokenName;
  readonly verb: (typeof verbs)[number];
  readonly name: (typeof names)[number];
  readonly tier: (typeof tiers)[number];
  readonly replicas: (typeof replicaCounts)[number];
  /** The resourceVersion that an update or delete specifies. */
  readonly version?: string;
  /** Whether another client writes the same object just before this request does. */
  readonly rival: boolean;
}

/** Looks up the resourceVersions of objects by name. */
export interface VersionHistory {
  /** Returns the stored version, or undefined if the object doesn't exist. */
  latest(name: string): string | undefined;
  /** Returns an earlier version, if there is one. */
  previous(name: string): string | undefined;
}

/** Checks whether the request has an object as its body. */
export function sendsObject({ verb }: ApiRequest): boolean {
  return verb === 'create' || verb === 'update';
}

/** Checks whether the request's verb accepts a resourceVersion. */
export function acceptsVersion({ verb }: ApiRequest): boolean {
  return verb === 'update' || verb === 'delete';
}

/** Builds the request body. */
export function toObject({ verb, name, tier, replicas, version }: ApiRequest): Unstructured {
  const resourceVersion = verb === 'update' ? version : undefined;
  return {
    metadata: {
      name,
      namespace,
      labels: { tier },
      ...(resourceVersion !== undefined && { resourceVersion }),
    },
    spec: replicas === undefined ? {} : { replicas },
  };
}

/** Formats a request as `update web`. */
export function formatSubject({ verb, name }: ApiRequest): string {
  return verb === 'list' ? t('list Deployments') : `${verb} ${name}`;
}

/** Summarizes a request's body and version. Returns an empty string for a list. */
export function formatContent(request: ApiRequest): string {
  const { tier, replicas, version } = request;
  return joinClauses([
    ...(sendsObject(request) ? [`tier=${tier}`, formatReplicas(replicas)] : []),
    ...(acceptsVersion(request)
      ? [version ? t('version {version}', { version }) : t('no version')]
      : []),
  ]);
}

/** Formats a replica count as `replicas 3`. */
export function formatReplicas(replicas: number | undefined): string {
  return replicas === undefined ? t('no replicas') : `replicas ${replicas}`;
}

/** Describes a request in full sentences. */
export function describeRequest(request: ApiRequest, history: VersionHistory): string {
  const { verb, name, token, tier, replicas, rival } = request;
  const action =
    verb === 'list' ? t('list the Deployments') : t('{verb} the Deployment {name}', { verb, name });
  return joinSentences([
    t('{action}, with {token}.', { action, token: t(tokenLabels[token]) }),
    sendsObject(request)
      ? t('It sends tier={tier} and {replicas}.', { tier, replicas: formatReplicas(replicas) })
      : '',
    acceptsVersion(request) ? describeVersion(request, history) : '',
    rival ? t('Another client will write first.') : '',
  ]);
}

function describeVersion({ name, version }: ApiRequest, history: VersionHistory): string {
  const latest = history.latest(name);
  if (version === undefined) return t('It specifies no version.');
  if (latest === undefined)
    return t("It specifies version {version}, but {name} doesn't exist.", { version, name });
  return version === latest
    ? t('It specifies version {version}, the latest.', { version })
    : t('It specifies version {version}, but the latest is {latest}.', { version, latest });
}
