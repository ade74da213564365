import { msg, t } from '../../../../../text/messages.ts';
import { type LoggedRequest, type ParsedRequest, parseRequest } from './parse-request.ts';

/** How to phrase a request from the learner, and one from a component. */
type Phrases = readonly [secondPerson: string, thirdPerson: string];

const verbs: Readonly<Record<string, Phrases>> = {
  get: [msg('request::read {object}'), msg('request::reads {object}')],
  list: [msg('request::list {object}'), msg('request::lists {object}')],
  watch: [msg('request::watch {object}'), msg('request::watches {object}')],
  create: [msg('request::create {object}'), msg('request::creates {object}')],
  update: [msg('request::change {object}'), msg('request::changes {object}')],
  patch: [msg('request::change {object}'), msg('request::changes {object}')],
  delete: [msg('request::delete {object}'), msg('request::deletes {object}')],
  deletecollection: [msg('request::delete {object}'), msg('request::deletes {object}')],
};

/** Phrases for requests to subresources. */
const subresourcePhrases: Readonly<Record<string, Phrases>> = {
  binding: [msg('request::bind {object}'), msg('request::binds {object}')],
  status: [msg('request::report on {object}'), msg('request::reports on {object}')],
  scale: [msg('request::scale {object}'), msg('request::scales {object}')],
  eviction: [msg('request::evict {object}'), msg('request::evicts {object}')],
  log: [msg('request::read the logs of {object}'), msg('request::reads the logs of {object}')],
  exec: [msg('request::run a command in {object}'), msg('request::runs a command in {object}')],
};

/** Formats a request as a verb phrase, such as `creates Pod web-1`. */
export function formatRequest(request: LoggedRequest): string {
  const parsed = parseRequest(request);
  const [secondPerson, thirdPerson] = phrasesOf(parsed);
  return t(request.who === 'you' ? secondPerson : thirdPerson, { object: parsed.object });
}

function phrasesOf({ verb, subresource }: ParsedRequest): Phrases {
  const isStatusRead = verb === 'get' && subresource === 'status';
  const phrase = isStatusRead ? undefined : subresourcePhrases[subresource];
  return phrase ?? verbs[verb] ?? [`${verb} {object}`, `${verb}s {object}`];
}

/** Formats the sender of a request, such as `you`, `scheduler` or `your kubelet on node-1`. */
export function formatSender({ who, part, own }: LoggedRequest): string {
  if (who === 'you') return t('you');
  const name = part?.startsWith('kubelet/') ? t('kubelet on {node}', { node: who }) : who;
  return own ? t('your {component}', { component: name }) : name;
}
