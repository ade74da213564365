import { apiResources, keyOf, notFound, type Stored } from 'course/kit';
import type { ApiCall } from '../api-call.ts';
import { readListOptions } from '../options/list-options.ts';
import { jsonResponse } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';

/**
 * Serves `metrics.k8s.io`: the resource usage of the requested nodes or Pods. Those without a
 * measurement are omitted.
 */
export function readMetrics(call: ApiCall): WebResponse {
  const { info, resource, metrics } = call;
  const allMetrics = resource.resource === 'nodes' ? metrics.nodes() : metrics.pods(info.namespace);
  const selectedKeys = new Set(listSelectedObjects(call).map((each) => keyOf(each)));
  const items = allMetrics.items.filter((each) => selectedKeys.has(keyOf(each)));
  if (info.verb === 'list') return jsonResponse({ ...allMetrics, items });
  if (items[0]) return jsonResponse(items[0]);
  throw notFound(resource, info.name);
}

/** Returns the Node or Pod objects that the request selects. */
function listSelectedObjects({ info, resource, query, registryOf }: ApiCall): Stored[] {
  const registry = registryOf(apiResources[resource.resource as 'nodes' | 'pods']);
  if (info.verb === 'get') return [registry.get(info.namespace, info.name)];
  return registry.list(info.namespace, readListOptions(query)).items;
}
