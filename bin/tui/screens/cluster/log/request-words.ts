import { type AnsweredRequest, type Request, readRequest } from './read-request.ts';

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

/** What a request of a subresource does; `%` is the object. */
const subresources: Readonly<Record<string, string>> = {
  binding: 'bind %',
  status: 'report on %',
  scale: 'scale %',
  eviction: 'evict %',
  log: 'read the logs of %',
  exec: 'run a command in %',
};

/** What was asked for, as the end of a sentence: `creates Pod web-1`. */
export function requestWords(request: AnsweredRequest): string {
  const read = readRequest(request);
  const [verb, ...others] = phraseOf(read).replace('%', read.object).split(' ');
  return [request.who === 'you' ? verb : addS(verb!), ...others].join(' ');
}

function phraseOf({ verb, subresource }: Request): string {
  const isReading = verb === 'get' && subresource === 'status';
  const known = isReading ? undefined : subresources[subresource];
  return known ?? `${verbs[verb] ?? verb} %`;
}

function addS(verb: string): string {
  return `${verb}${verb.endsWith('ch') ? 'es' : 's'}`;
}

/** Who asked: `you`, `scheduler`, `your kubelet on node-1`. */
export function askerOf({ who, part, own }: AnsweredRequest): string {
  const name = part?.startsWith('kubelet/') ? `kubelet on ${who}` : who;
  return own ? `your ${name}` : name;
}
