import type { ApiCall } from '../api-call.ts';
import { readListOptions } from '../options/list-options.ts';
import { addWarnings } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';
import { respondWithList, respondWithObject } from './format-response.ts';
import { listFresh } from './list-fresh.ts';
import { findView } from './views.ts';

/** Handles `GET` for a single object. */
export function getObject(call: ApiCall): WebResponse {
  const { namespace, name } = call.info;
  return respondWithObject(call, findView(call).show(call.registry.get(namespace, name)));
}

/** Handles `GET` for a collection. */
export function listObjects(call: ApiCall): WebResponse {
  const list = listFresh(call, readListOptions(call.query));
  const listsSystemPods = call.info.resource === 'pods' && call.info.namespace === 'kube-system';
  return addWarnings(
    respondWithList(call, list),
    listsSystemPods && list.items.length === 0 ? [noSystemPodsWarning] : [],
  );
}

/** Tutorials list the Pods in kube-system to show a real cluster's components. */
const noSystemPodsWarning =
  "this cluster's components don't run as Pods; run `npx course cluster status` to see them";
