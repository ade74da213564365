import { type KubernetesList, notFound, type Stored } from 'course/kit';
import { addWarnings } from '../answers.ts';
import type { ApiCall } from '../api-call.ts';
import { answerList, answerStored } from '../objects/present.ts';
import type { WebAnswer } from '../web-request.ts';

const outdated = ['v1 ComponentStatus is deprecated in v1.19+'];

/** `kubectl get componentstatuses`, with which old tutorials begin. Upstream: kubernetes pkg/registry/core/componentstatus. */
export function readHealth(call: ApiCall): WebAnswer {
  const { info, resource, health } = call;
  const items = Object.entries(health()).map(describeComponent) as unknown as Stored[];
  if (info.verb === 'list') {
    const type = { kind: `${resource.kind}List`, apiVersion: 'v1' };
    const list = { ...type, metadata: {}, items } as unknown as KubernetesList<Stored>;
    return addWarnings(answerList(call, list), outdated);
  }
  const found = items.find(({ metadata }) => metadata.name === info.name);
  if (found) return answerStored(call, found, { warnings: outdated });
  throw notFound(resource, info.name);
}

function describeComponent([name, problem]: [string, string]): object {
  const status = problem ? 'False' : 'True';
  return {
    kind: 'ComponentStatus',
    apiVersion: 'v1',
    metadata: { name, creationTimestamp: null },
    conditions: [{ type: 'Healthy', status, message: problem || 'ok' }],
  };
}
