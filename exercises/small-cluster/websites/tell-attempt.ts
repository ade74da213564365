import {
  type ApiError,
  type ConfigMap,
  deepEqual,
  isObject,
  type OperatorResource,
  type Stored,
  type Website,
} from 'course/kit';
import type { ClientRequest } from '../client/relay-client.ts';
import type { Attempt, Mishap } from './operator-process.ts';
import { strategies } from './strategies.ts';
import { nameObject, readyOf } from './website-cluster.ts';

const mishaps: Readonly<Record<Mishap, string>> = {
  refused: '',
  lost: ' The response is lost (504).',
  crash: ' Then it crashes.',
};

/** A write of the operator and what became of it, in whole sentences. */
export function tellAttempt(attempt: Attempt): string {
  const { request, refusal, mishap } = attempt;
  const deed = refusal ? tellRefusal(request, refusal) : tellChange(attempt);
  return `The operator ${deed}.${mishap ? mishaps[mishap] : ''}`;
}

function tellRefusal({ verb, resource, namespace, name }: ClientRequest, error: ApiError): string {
  const kind = strategies[resource as OperatorResource]?.resource.kind ?? resource;
  const what = `${kind} ${namespace ?? 'default'}/${name ?? ''}`;
  const isPlain = [404, 409, 504].includes(error.code);
  const why = `${error.code} ${error.reason}${isPlain ? '' : `: ${error.message}`}`;
  return `tries to ${verb === 'updateStatus' ? 'update the status of' : verb} ${what}: ${why}`;
}

function tellChange({ request, before, after }: Attempt): string {
  if (!before) return `creates ${nameObject(after!)}${tellEntries(after!)}`;
  const what = nameObject(before);
  if (request.verb === 'delete') return `deletes ${what}`;
  if (!after) return `removes the last finalizer, so ${what} is gone`;
  if (deepEqual(before, after)) return `writes ${what}, but changes nothing`;
  if (request.subresource === 'status') return `updates the status of ${what}: ${tellReady(after)}`;
  const more = finalizersOf(after) - finalizersOf(before);
  if (more !== 0) return `${more > 0 ? 'adds a finalizer to' : 'removes a finalizer from'} ${what}`;
  const keys = tellEntries(after);
  return `changes ${what}${keys || ` (${findChanges(before, after).slice(0, 3).join(', ')})`}`;
}

function finalizersOf({ metadata }: Stored): number {
  return metadata.finalizers?.length ?? 0;
}

function tellEntries(object: Stored): string {
  if (object.kind !== 'ConfigMap') return '';
  return ` (keys: ${Object.keys((object as ConfigMap).data ?? {}).join(', ') || 'none'})`;
}

function tellReady(site: Stored): string {
  const ready = readyOf(site as Stored<Website>);
  return ready ? `Ready ${ready.status}, generation ${ready.observedGeneration}` : 'no Ready';
}

/** The names of the innermost fields that differ. */
function findChanges(before: unknown, after: unknown, name = ''): string[] {
  if (['resourceVersion', 'generation'].includes(name) || deepEqual(before, after)) return [];
  if (!isObject(before) || !isObject(after)) return [name];
  const fields = Object.keys({ ...before, ...after });
  return fields.flatMap((field) => findChanges(before[field], after[field], field));
}
