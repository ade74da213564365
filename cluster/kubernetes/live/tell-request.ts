import { prefixEnd } from 'course/kit';
import type { EtcdCall } from './etcd-call.ts';
import type { CoreRequest, Dial, Interference } from './exchange.ts';

/** A question to the network plugin can list all Pods. */
const longestQuestion = 400;

/** Some requests bring whole files. */
const longest = 500;

/** The component that a request is for. */
export function findAsked(request: CoreRequest): string {
  if ('question' in request) return request.question.to;
  if ('dial' in request) return 'kube-proxy';
  return 'etcd' in request ? 'etcd' : 'apiserver';
}

/** A request as people can repeat it, as far as that is possible. */
export function tellRequest(request: CoreRequest): string {
  return tell(request).slice(0, longest);
}

function tell(request: CoreRequest): string {
  if ('web' in request) return `${request.web.method} ${request.web.url}`;
  if ('etcd' in request) return tellCall(request.etcd);
  if ('question' in request)
    return `a question: ${JSON.stringify(request.question.about).slice(0, longestQuestion)}`;
  if ('dial' in request) return tellDial(request.dial, 1);
  if ('tap' in request) return 'a query from a scene';
  return 'deed' in request ? tellInterference(request.deed) : 'the end of a watch';
}

/** A call of etcd's API as a command that people can repeat, as far as there is one. */
export function tellCall(call: EtcdCall): string {
  switch (call.call) {
    case 'put':
      return `etcdctl put ${call.key} ${quote(call.value)}${option('lease', call.options?.lease)}`;
    case 'range':
      return `etcdctl get ${tellKeys(call)}${option('rev', call.options?.revision)}`;
    case 'deleteRange':
      return `etcdctl del ${tellKeys(call)}`;
    case 'watch':
      return `etcdctl watch ${tellKeys(call)}${option('rev', call.options?.startRevision)}`;
    case 'txn':
      return `etcdctl txn: ${JSON.stringify(call.request)}`;
    case 'compact':
      return `etcdctl compaction ${call.revision}`;
    case 'grant':
      return `etcdctl lease grant ${call.ttl}`;
    case 'status':
      return 'etcdctl endpoint status';
    default:
      return `etcdctl lease ${call.call.toLowerCase()}${'lease' in call ? ` ${call.lease}` : ''}`;
  }
}

type Keys = { readonly key: string; readonly options?: { readonly rangeEnd?: string } };

function tellKeys({ key, options: { rangeEnd } = {} }: Keys): string {
  if (!rangeEnd) return key;
  return rangeEnd === prefixEnd(key) ? `${key} --prefix` : `${key} ${rangeEnd}`;
}

function option(name: string, value: number | undefined): string {
  return value ? ` --${name}=${value}` : '';
}

function quote(text: string): string {
  return /^\w+$/.test(text) ? text : `'${text}'`;
}

/** Connections that somebody opens. */
export function tellDial({ address, port }: Dial, times: number): string {
  return `${times === 1 ? 'a connection' : `${times} connections`} to ${address}:${port}`;
}

/** What is done to machines. */
export function tellInterference(deed: Interference): string {
  if ('component' in deed)
    return `${deed.component} ${deed.do === 'stop-component' ? 'stops' : 'restarts'}`;
  if ('node' in deed)
    return `${deed.node} ${deed.do === 'cut-node' ? 'loses its connection' : 'reconnects'}`;
  return `etcd member ${deed.member} ${deed.do === 'stop-member' ? 'crashes' : 'restarts'}`;
}
