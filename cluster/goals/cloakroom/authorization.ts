// The second stage: the bot's four requests succeed, with the narrowest rules.
import { type Decision, deepEqual, type RequestAttributes, type RequestInfo } from 'course/kit';
import type { Call, CallSummary } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import {
  checkExcessPermissions,
  hasPermission,
  type Permission,
  serviceAccountUser,
} from '../engine/trials/permissions.ts';
import { botUser, checkBot, namespace } from './bot.ts';

type ParseCall = Call<[method: string, url: string], RequestInfo>;
type AuthorizeCall = Call<[RequestAttributes], Decision>;

/** The narrowest permission that allows each of the bot's requests. */
const permissions: Readonly<Record<string, Permission>> = {
  'PATCH …/rail/scale': {
    verb: 'patch',
    resource: 'deployments.apps/scale',
    name: 'rail',
    namespace,
  },
  'DELETE …/jobs': { verb: 'deletecollection', resource: 'jobs.batch', namespace },
  'GET …/configmaps': { verb: 'watch', resource: 'configmaps', name: 'tickets', namespace },
  'GET …/pods': { verb: 'list', resource: 'pods', namespace: 'lost-property' },
};

const parsing: Decisions<ParseCall> = {
  exercise: 'apiserver/request-info',
  listens: ['parseRequestInfo'],
  summarize: async (calls) => [
    summarizeParsed(
      calls,
      '/jobs?labelSelector=done',
      t('The path has no name, so the verb covers the whole collection.'),
    ),
    summarizeParsed(
      calls,
      '/configmaps?watch=1&timeoutSeconds=1&fieldSelector=metadata.name=tickets',
      t('Your code took the verb and the name from the query.'),
    ),
  ],
};

const authorizing: Decisions<AuthorizeCall> = {
  exercise: 'apiserver/rbac-authorizer',
  listens: ['RbacAuthorizer.authorize'],
  about: botUser,
  async summarize(calls) {
    const call = calls.findLast(
      ({ args, result }) => args[0].namespace === 'lost-property' && result.allowed,
    );
    return [
      call && {
        asked: `authorize(bot, ${call.args[0].verb} ${call.args[0].resource}, lost-property)`,
        answered: call.result.reason,
        meaning: t(
          "Your authorizer searched the bindings in the request's namespace, not in the bot's.",
        ),
      },
    ];
  },
};

export const authorizationStage: StageRules = {
  check: async (cluster) => (await checkBot(cluster, ['200'])) ?? checkPermissions(cluster),
  decisions: [parsing, authorizing],
};

/**
 * The bot must have exactly these permissions, and not through a group that it shares. Its log
 * can't show that, and may be a few seconds old.
 */
export async function checkPermissions(cluster: GoalCluster): Promise<string | undefined> {
  if (!(await cluster.get('serviceaccounts', 'bot')))
    return suggestRestart(cluster, t('The ServiceAccount `bot` is gone.'));
  for (const [request, permission] of Object.entries(permissions)) {
    if (!(await hasPermission(cluster, botUser, permission)))
      return t('The bot is no longer allowed to send this request: `{request}`', { request });
    if (await hasPermission(cluster, serviceAccountUser(namespace, 'default'), permission))
      return t('The account `default` may also send this request: `{request}`', { request });
  }
  return checkExcessPermissions(cluster, botUser, t('The account `bot`'), (granted) =>
    Object.values(permissions).some((needed) => deepEqual(granted, needed)),
  );
}

function summarizeParsed(
  calls: readonly ParseCall[],
  urlEnd: string,
  meaning: string,
): CallSummary | undefined {
  const call = calls.findLast(({ args: [, url] }) => url.endsWith(urlEnd));
  if (!call) return undefined;
  const { verb, apiGroup, resource, name } = call.result;
  return {
    asked: `parseRequestInfo(${call.args[0]}, …${urlEnd})`,
    answered: `verb: '${verb}', apiGroup: '${apiGroup}', resource: '${resource}', name: '${name}'`,
    meaning,
  };
}
