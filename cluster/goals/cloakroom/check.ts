import { readToken, type User } from 'course/kit';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import { admissionStage } from './admission.ts';
import { authorizationStage } from './authorization.ts';
import { botUser, checkBot } from './bot.ts';

type TokenCall = Call<[{ readonly audiences: readonly string[] }, string], User | undefined>;

/** A 403 is enough, because the apiserver only sends it once it knows the user. */
export const check: StageRules['check'] = (cluster) => checkBot(cluster, ['200', '403']);

export const laterStages: readonly StageRules[] = [authorizationStage, admissionStage];

export const decisions: Decisions<TokenCall> = {
  exercise: 'apiserver/authentication',
  listens: ['authenticateServiceAccount'],
  // A rejected call only mentions the bot inside its encoded token.
  about: 'audiences',
  async summarize(calls, _, failedCalls) {
    const rejected = failedCalls.findLast(({ args }) => formatAudience(args) === 'cloakroom');
    const accepted = calls.findLast(({ result }) => result?.name === botUser);
    return [
      rejected && {
        asked: formatCall(rejected.args),
        answered: 'throw CredentialError',
        meaning: t(
          'The signature was valid, but your code only accepts the audience `{audience}`.',
          { audience: rejected.args[0].audiences.join(', ') },
        ),
      },
      accepted && {
        asked: formatCall(accepted.args),
        answered: botUser,
        meaning: t('Your code accepted the new token, so the bot had a user name.'),
      },
    ];
  },
};

function formatCall(args: TokenCall['args']): string {
  return `authenticateServiceAccount(aud: ${formatAudience(args)})`;
}

function formatAudience([, token]: TokenCall['args']): string {
  return String(readToken(token)?.claims.aud);
}
