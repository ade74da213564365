import { type KubernetesList, notFound, type Stored } from 'course/kit';
import { addWarnings } from '../answers.ts';
import type { ApiCall } from '../api-call.ts';
import { answerList, answerStored } from '../objects/present.ts';
import type { WebAnswer } from '../web-request.ts';

/** The programs of the control plane besides the apiserver, each with what is wrong with it; '' for nothing. */
export type Health = Readonly<Record<string, string>>;

/** Of a control plane that nobody looks at. */
export const allWell: Health = { scheduler: '', 'controller-manager': '', 'etcd-0': '' };

const outdated = ['v1 ComponentStatus is deprecated in v1.19+'];

/** `kubectl get componentstatuses`, with which old tutorials begin. Settled by kubernetes pkg/registry/core/componentstatus. */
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
