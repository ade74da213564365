import { type Decision, deepEqual, type RequestAttributes } from 'course/kit';
import type { Call, CallSummary } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import {
  checkExcessPermissions,
  hasPermission,
  type Permission,
  serviceAccountUser,
} from '../engine/trials/permissions.ts';

const namespace = 'cloakroom';
const bot = serviceAccountUser(namespace, 'bot');

/** The narrowest permission that allows each of the bot's requests. */
const permissions: Readonly<Record<string, Permission>> = {
  'PATCH /apis/apps/v1/namespaces/cloakroom/deployments/rail/scale': {
    verb: 'patch',
    resource: 'deployments.apps/scale',
    name: 'rail',
    namespace,
  },
  'DELETE /apis/batch/v1/namespaces/cloakroom/jobs?labelSelector=done': {
    verb: 'deletecollection',
    resource: 'jobs.batch',
    namespace,
  },
  'GET /api/v1/namespaces/cloakroom/configmaps?watch=1&fieldSelector=metadata.name=tickets': {
    verb: 'watch',
    resource: 'configmaps',
    name: 'tickets',
    namespace,
  },
  'GET /api/v1/namespaces/lost-property/pods?watch=false': {
    verb: 'list',
    resource: 'pods',
    namespace: 'lost-property',
  },
};

export const prepare: GoalRules['prepare'] = (cluster) =>
  cluster.create('configmaps', {
    metadata: { name: 'log' },
    data: { denied: Object.keys(permissions).join('\n') },
  });

/** The bot must have exactly these permissions, and not through a group that it shares. */
export const check: GoalRules['check'] = async (cluster) => {
  if (!(await cluster.get('serviceaccounts', 'bot')))
    return suggestRestart(cluster, t('The ServiceAccount `bot` is gone.'));
  for (const [request, permission] of Object.entries(permissions)) {
    if (!(await hasPermission(cluster, bot, permission)))
      return t('This request is still denied: `{request}`', { request });
    if (await hasPermission(cluster, serviceAccountUser(namespace, 'default'), permission))
      return t('The account `default` may also send this request: `{request}`', { request });
  }
  return checkExcessPermissions(cluster, bot, t('The account `bot`'), (granted) =>
    Object.values(permissions).some((needed) => deepEqual(granted, needed)),
  );
};

type AuthorizeCall = Call<[RequestAttributes], Decision>;

export const decisions: Decisions<AuthorizeCall> = {
  exercise: 'apiserver/rbac-authorizer',
  listens: ['RbacAuthorizer.authorize'],
  about: bot,
  summarize: async (calls) => [
    summarizeAllowed(
      calls,
      'patch',
      t(
        'Your authorizer found a rule for the verb, subresource and name that `parseRequestInfo` took from the URL.',
      ),
    ),
    summarizeAllowed(
      calls,
      'list',
      t("Your authorizer searched the bindings in the request's namespace, not in the bot's."),
    ),
  ],
};

function summarizeAllowed(
  calls: readonly AuthorizeCall[],
  verb: string,
  meaning: string,
): CallSummary | undefined {
  const call = calls.findLast(({ args, result }) => args[0].verb === verb && result.allowed);
  if (!call) return undefined;
  const [{ namespace, resource, name, subresource }] = call.args;
  const target = [resource, subresource].filter(Boolean).join('/');
  const asked = `authorize(bot, ${[verb, target, name].join(' ').trim()}, ${namespace})`;
  return { asked, answered: call.result.reason, meaning };
}
