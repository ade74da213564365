import { type Choice, nextAfter, offer } from '#simulation';
import { type Bindings, type RoleName, roles } from './bindings.ts';
import { withVersion } from './draw-request.ts';
import { userOf } from './guards.ts';
import type { KnownObjects } from './known-objects.ts';
import type { Passage } from './passage.ts';
import {
  type ApiRequest,
  namesVersion,
  replicaCounts,
  replicasText,
  sendsObject,
  tiers,
  tokens,
  tokenWords,
  verbs,
} from './request.ts';
import type { Watcher } from './watcher.ts';

/** Everything that the picture and the choices look at. */
export interface ApiView {
  readonly request: ApiRequest;
  readonly number: number;
  readonly passages: readonly Passage[];
  readonly answer?: string;
  readonly watchers: readonly Watcher[];
  readonly shelf: KnownObjects;
  readonly bindings: Bindings;
  readonly isAnswered: boolean;
  readonly isUnderWay: boolean;
  readonly isPastAuthorization: boolean;
}

/** One thing about a request that the reader may change: to what, in which words, and why not. */
interface Change {
  readonly next: (view: ApiView) => ApiRequest;
  readonly label: (next: ApiRequest, view: ApiView) => string;
  readonly why?: (view: ApiView) => string | undefined;
}

const changes: Readonly<Record<string, Change>> = {
  token: {
    next: ({ request }) => ({ ...request, token: nextAfter(tokens, request.token) }),
    label: ({ token }) => `use ${tokenWords[token]}`,
  },
  verb: {
    next: ({ request }) => ({ ...request, verb: nextAfter(verbs, request.verb) }),
    label: ({ verb }) => `make it ${verb === 'update' ? 'an' : 'a'} ${verb}`,
  },
  tier: {
    next: ({ request }) => ({ ...request, tier: nextAfter(tiers, request.tier) }),
    label: ({ tier }) => `send tier=${tier}`,
    why: sendsNothing,
  },
  replicas: {
    next: ({ request }) => ({ ...request, replicas: nextAfter(replicaCounts, request.replicas) }),
    label: ({ replicas }) => `send ${replicasText(replicas)}`,
    why: sendsNothing,
  },
  version: {
    next: (view) => withVersion(view.request, nextAfter(versionsOf(view), view.request.version)),
    label: ({ version, name }, { shelf }) => versionLabel(version, version === shelf.latest(name)),
    why: whyNoVersion,
  },
  rival: {
    next: ({ request }) => ({ ...request, rival: !request.rival }),
    label: ({ rival }) =>
      rival ? 'let another client write first' : "don't let another client write",
    why: whyNoRival,
  },
  again: {
    next: ({ request }) => request,
    label: () => 'send the same request again',
    why: ({ isAnswered }) => (isAnswered ? undefined : "There's no response yet."),
  },
};

/** What the reader may do: to the request that is ready or answered, and to the sender's role. */
export function readerChoices(view: ApiView): Choice[] {
  const [token, ...others] = Object.entries(changes).map(([id, change]) =>
    choiceOf(id, change, view),
  );
  return [token!, offerBinding(view), ...others];
}

/** The request as it is after a choice; a new role changes nothing of it. */
export function changeRequest(id: string, view: ApiView): ApiRequest {
  return changes[id]?.next(view) ?? view.request;
}

/** The role that the sender would be bound to next. */
export function nextRole({ bindings, request }: ApiView): RoleName {
  return nextAfter(roles, bindings.roleOf(userOf[request.token] ?? ''));
}

function choiceOf(id: string, { next, label, why }: Change, view: ApiView): Choice {
  const reason = view.isUnderWay
    ? "There's no response yet. Keep stepping until there is."
    : why?.(view);
  return offer(id, label(next(view), view), reason);
}

function offerBinding(view: ApiView): Choice {
  const user = userOf[view.request.token];
  const role = nextRole(view);
  const label = role === 'none' ? `unbind ${user}` : `bind ${user} to ${role}`;
  const past = view.isUnderWay && view.isPastAuthorization;
  if (!user)
    return {
      id: 'role',
      label: 'bind the sender to a role',
      why: "The token doesn't belong to a user.",
    };
  return offer('role', label, past ? 'It has already passed authorization.' : undefined);
}

function sendsNothing({ request }: ApiView): string | undefined {
  return sendsObject(request) ? undefined : `A ${request.verb} doesn't send an object.`;
}

function whyNoVersion(view: ApiView): string | undefined {
  const { request } = view;
  if (!namesVersion(request)) return `A ${request.verb} doesn't specify a version here.`;
  return versionsOf(view).length > 1 ? undefined : `No version of ${request.name} is known.`;
}

function whyNoRival({ request, shelf }: ApiView): string | undefined {
  if (request.verb === 'list') return "A list doesn't write anything.";
  if (request.verb === 'create' || shelf.latest(request.name)) return undefined;
  return `There's no ${request.name} to write.`;
}

/** None, the latest, and one from before. */
function versionsOf({ shelf, request: { name } }: ApiView): (string | undefined)[] {
  const known = [shelf.latest(name), shelf.former(name)].filter((each) => each !== undefined);
  return [undefined, ...known];
}

function versionLabel(version: string | undefined, isLatest: boolean): string {
  if (version === undefined) return 'specify no version';
  return `specify version ${version} (${isLatest ? 'latest' : 'stale'})`;
}
