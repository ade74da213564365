import { addWarnings } from '../answers.ts';
import type { ApiCall } from '../api-call.ts';
import { readListOptions } from '../options/list-options.ts';
import type { WebAnswer } from '../web-request.ts';
import { listFresh } from './list-fresh.ts';
import { answerList, answerStored } from './present.ts';
import { findView } from './views.ts';

/** `GET` of one object. */
export function getObject(call: ApiCall): WebAnswer {
  const { namespace, name } = call.info;
  return answerStored(call, findView(call).show(call.registry.get(namespace, name)));
}

/** `GET` of many. */
export function listObjects(call: ApiCall): WebAnswer {
  const list = listFresh(call, readListOptions(call.query));
  const isMissed = call.info.resource === 'pods' && call.info.namespace === 'kube-system';
  return addWarnings(answerList(call, list), isMissed && list.items.length === 0 ? [noPods] : []);
}

/** Tutorials show the Pods of a real cluster's own parts. */
const noPods =
  "this cluster's components don't run as Pods; run `npx course cluster status` to see them";
