import { type LoggedRequest, type ParsedRequest, parseRequest } from './parse-request.ts';

const verbs: Readonly<Record<string, string>> = {
  get: 'read',
  list: 'list',
  watch: 'watch',
  create: 'create',
  update: 'change',
  patch: 'change',
  delete: 'delete',
  deletecollection: 'delete',
};

/** Phrases for requests to subresources. `%` stands for the object. */
const subresourcePhrases: Readonly<Record<string, string>> = {
  binding: 'bind %',
  status: 'report on %',
  scale: 'scale %',
  eviction: 'evict %',
  log: 'read the logs of %',
  exec: 'run a command in %',
};

/** Formats a request as a verb phrase, such as `creates Pod web-1`. */
export function formatRequest(request: LoggedRequest): string {
  const parsed = parseRequest(request);
  const [verb, ...others] = phraseOf(parsed).replace('%', parsed.object).split(' ');
  return [request.who === 'you' ? verb : toThirdPerson(verb!), ...others].join(' ');
}

function phraseOf({ verb, subresource }: ParsedRequest): string {
  const isStatusRead = verb === 'get' && subresource === 'status';
  const phrase = isStatusRead ? undefined : subresourcePhrases[subresource];
  return phrase ?? `${verbs[verb] ?? verb} %`;
}

function toThirdPerson(verb: string): string {
  return `${verb}${verb.endsWith('ch') ? 'es' : 's'}`;
}

/** Formats the sender of a request, such as `you`, `scheduler` or `your kubelet on node-1`. */
export function formatSender({ who, part, own }: LoggedRequest): string {
  const name = part?.startsWith('kubelet/') ? `kubelet on ${who}` : who;
  return own ? `your ${name}` : name;
}
