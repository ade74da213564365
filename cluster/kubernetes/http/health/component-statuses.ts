import { type KubernetesList, notFound, type Stored } from 'course/kit';
import type { ApiCall } from '../api-call.ts';
import { respondWithList, respondWithObject } from '../objects/format-response.ts';
import { addWarnings } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';

const deprecationWarnings = ['v1 ComponentStatus is deprecated in v1.19+'];

/**
 * Serves `kubectl get componentstatuses`, which many older tutorials start with.
 * Upstream: kubernetes pkg/registry/core/componentstatus.
 */
export function getComponentStatuses(call: ApiCall): WebResponse {
  const { info, resource, health } = call;
  const items = Object.entries(health()).map(toComponentStatus) as unknown as Stored[];
  if (info.verb === 'list') {
    const type = { kind: `${resource.kind}List`, apiVersion: 'v1' };
    const list = { ...type, metadata: {}, items } as unknown as KubernetesList<Stored>;
    return addWarnings(respondWithList(call, list), deprecationWarnings);
  }
  const item = items.find(({ metadata }) => metadata.name === info.name);
  if (item) return respondWithObject(call, item, { warnings: deprecationWarnings });
  throw notFound(resource, info.name);
}

function toComponentStatus([name, problem]: [string, string]): object {
  const status = problem ? 'False' : 'True';
  return {
    kind: 'ComponentStatus',
    apiVersion: 'v1',
    metadata: { name },
    conditions: [{ type: 'Healthy', status, message: problem || 'ok' }],
  };
}
