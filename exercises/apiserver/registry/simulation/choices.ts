import { type Choice, createChoice, nextAfter, t } from '#simulation';
import { userByToken } from './auth-stages.ts';
import { type Bindings, type RoleName, roles } from './bindings.ts';
import type { ObjectCache } from './object-cache.ts';
import { withVersion } from './random-request.ts';
import {
  type ApiRequest,
  acceptsVersion,
  replicaCounts,
  sendsObject,
  tiers,
  tokenLabels,
  tokens,
  verbs,
} from './request.ts';
import type { StageResult } from './stages.ts';
import type { Watcher } from './watcher.ts';

/** The state that the picture and the choices are derived from. */
export interface ApiView {
  readonly request: ApiRequest;
  readonly number: number;
  readonly stageResults: readonly StageResult[];
  readonly response?: string;
  readonly watchers: readonly Watcher[];
  readonly cache: ObjectCache;
  readonly bindings: Bindings;
  readonly hasResponse: boolean;
  readonly isInFlight: boolean;
  readonly isPastAuthorization: boolean;
}

/**
 * An edit that the user can make to the request: the resulting request, its label, and the reason
 * if it's disabled.
 */
interface Change {
  readonly next: (view: ApiView) => ApiRequest;
  readonly label: (next: ApiRequest, view: ApiView) => string;
  readonly disabledReason?: (view: ApiView) => string | undefined;
}

/**
 * The edits by choice id. Most cycle one field to its next value. `tier` is a label on the object,
 * and `rival` makes another client write the object first.
 */
const changes: Readonly<Record<string, Change>> = {
  token: {
    next: ({ request }) => ({ ...request, token: nextAfter(tokens, request.token) }),
    label: ({ token }) => t('use {token}', { token: t(tokenLabels[token]) }),
  },
  verb: {
    next: ({ request }) => ({ ...request, verb: nextAfter(verbs, request.verb) }),
    label: ({ verb }) =>
      verb === 'update' ? t('make it an update') : t('make it a {verb}', { verb }),
  },
  tier: {
    next: ({ request }) => ({ ...request, tier: nextAfter(tiers, request.tier) }),
    label: ({ tier }) => t('send tier={tier}', { tier }),
    disabledReason: explainNoBody,
  },
  replicas: {
    next: ({ request }) => ({ ...request, replicas: nextAfter(replicaCounts, request.replicas) }),
    label: ({ replicas }) =>
      replicas === undefined ? t('send no replicas') : t('send replicas {replicas}', { replicas }),
    disabledReason: explainNoBody,
  },
  version: {
    next: (view) => withVersion(view.request, nextAfter(listVersions(view), view.request.version)),
    label: ({ version, name }, { cache }) =>
      formatVersionLabel(version, version === cache.latest(name)),
    disabledReason: explainNoVersion,
  },
  rival: {
    next: ({ request }) => ({ ...request, rival: !request.rival }),
    label: ({ rival }) =>
      rival ? t('let another client write first') : t("don't let another client write"),
    disabledReason: explainNoRival,
  },
  again: {
    next: ({ request }) => request,
    label: () => t('send the same request again'),
    disabledReason: ({ hasResponse }) => (hasResponse ? undefined : t("There's no response yet.")),
  },
};

/**
 * Returns the user's choices: edits to a request that is unsent or finished, and changing the
 * sender's role.
 */
export function listChoices(view: ApiView): Choice[] {
  const [token, ...others] = Object.entries(changes).map(([id, change]) =>
    toChoice(id, change, view),
  );
  return [token!, offerBinding(view), ...others];
}

/**
 * Returns the request that results from a choice. Changing the role leaves the request as it is.
 */
export function changeRequest(id: string, view: ApiView): ApiRequest {
  return changes[id]?.next(view) ?? view.request;
}

/** Returns the role that the sender would be bound to next. */
export function nextRole({ bindings, request }: ApiView): RoleName {
  return nextAfter(roles, bindings.getRole(userByToken[request.token] ?? ''));
}

function toChoice(id: string, { next, label, disabledReason }: Change, view: ApiView): Choice {
  const reason = view.isInFlight
    ? t("There's no response yet. Keep stepping until there is.")
    : disabledReason?.(view);
  return createChoice(id, label(next(view), view), reason);
}

function offerBinding(view: ApiView): Choice {
  const user = userByToken[view.request.token];
  const role = nextRole(view);
  const isTooLate = view.isInFlight && view.isPastAuthorization;
  if (!user)
    return {
      id: 'role',
      label: t('bind the sender to a role'),
      why: t("The token doesn't belong to a user."),
    };
  return createChoice(
    'role',
    role === 'none' ? t('unbind {user}', { user }) : t('bind {user} to {role}', { user, role }),
    isTooLate ? t('It has already passed authorization.') : undefined,
  );
}

function explainNoBody({ request }: ApiView): string | undefined {
  return sendsObject(request)
    ? undefined
    : t("A {verb} doesn't send an object.", { verb: request.verb });
}

function explainNoVersion(view: ApiView): string | undefined {
  const { request } = view;
  if (!acceptsVersion(request))
    return t("A {verb} doesn't specify a version here.", { verb: request.verb });
  return listVersions(view).length > 1
    ? undefined
    : t('No version of {name} is known.', { name: request.name });
}

function explainNoRival({ request, cache }: ApiView): string | undefined {
  if (request.verb === 'list') return t("A list doesn't write anything.");
  if (request.verb === 'create' || cache.latest(request.name)) return undefined;
  return t("There's no {name} to write.", { name: request.name });
}

/** Returns the versions to choose from: none, the latest and a stale one. */
function listVersions({ cache, request: { name } }: ApiView): (string | undefined)[] {
  const versions = [cache.latest(name), cache.previous(name)].filter((each) => each !== undefined);
  return [undefined, ...versions];
}

function formatVersionLabel(version: string | undefined, isLatest: boolean): string {
  if (version === undefined) return t('specify no version');
  return isLatest
    ? t('specify version {version} (latest)', { version })
    : t('specify version {version} (stale)', { version });
}
