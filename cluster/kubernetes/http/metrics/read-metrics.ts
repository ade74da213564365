import { apiResources, notFound, type Stored } from 'course/kit';
import { answerObject } from '../answers.ts';
import type { ApiCall } from '../api-call.ts';
import { readListOptions } from '../options/list-options.ts';
import type { WebAnswer } from '../web-request.ts';

/** `metrics.k8s.io`: what nodes and Pods use, of those that are asked for and have been measured. */
export function readMetrics(call: ApiCall): WebAnswer {
  const { info, resource, metrics } = call;
  const all = resource.resource === 'nodes' ? metrics.nodes() : metrics.pods(info.namespace);
  const asked = new Set(listMeasured(call).map(({ metadata }) => keyOf(metadata)));
  const items = all.items.filter(({ metadata }) => asked.has(keyOf(metadata)));
  if (info.verb === 'list') return answerObject({ ...all, items });
  if (items[0]) return answerObject(items[0]);
  throw notFound(resource, info.name);
}

/** The nodes or Pods themselves. */
function listMeasured({ info, resource, query, registryOf }: ApiCall): Stored[] {
  const registry = registryOf(apiResources[resource.resource as 'nodes' | 'pods']);
  if (info.verb === 'get') return [registry.get(info.namespace, info.name)];
  return registry.list(info.namespace, readListOptions(query)).items;
}

function keyOf({ namespace = '', name }: { namespace?: string; name?: string }): string {
  return `${namespace}/${name}`;
}
