import {
  type ApiError,
  type ConfigMap,
  deepEqual,
  isObject,
  type OperatorResource,
  type Stored,
  type Website,
} from 'course/kit';
import type { ClientRequest } from '#kubernetes-logic';
import { joinItems, joinSentences, msg, t } from '../../../text/messages.ts';
import type { WriteAttempt, WriteFault } from './operator-process.ts';
import { strategies } from './strategies.ts';
import { formatObject, getReadyCondition } from './website-cluster.ts';

const faultSentences: Readonly<Record<WriteFault, string>> = {
  refused: '',
  lost: msg('The response is lost (504).'),
  crash: msg('Then it crashes.'),
};

/** Describes one of the operator's writes and its outcome, in full sentences. */
export function describeAttempt(attempt: WriteAttempt): string {
  const { request, rejection, fault } = attempt;
  const action = rejection ? describeRejection(request, rejection) : describeChange(attempt);
  return joinSentences([action, fault ? t(faultSentences[fault]) : '']);
}

function describeRejection(
  { verb, resource, namespace, name }: ClientRequest,
  error: ApiError,
): string {
  const kind = strategies[resource as OperatorResource]?.resource.kind ?? resource;
  const target = `${kind} ${namespace ?? 'default'}/${name ?? ''}`;
  const isSelfExplanatory = [404, 409, 504].includes(error.code);
  const errorText = `${error.code} ${error.reason}${isSelfExplanatory ? '' : `: ${error.message}`}`;
  return verb === 'updateStatus'
    ? t('The operator tries to update the status of {target}: {error}.', {
        target,
        error: errorText,
      })
    : t('The operator tries to {verb} {target}: {error}.', { verb, target, error: errorText });
}

function describeChange({ request, before, after }: WriteAttempt): string {
  const target = formatObject((before ?? after)!);
  if (!before)
    return t('The operator creates {target}{details}.', { target, details: formatKeys(after!) });
  if (request.verb === 'delete') return t('The operator deletes {target}.', { target });
  if (!after) return t('The operator removes the last finalizer, so {target} is gone.', { target });
  if (deepEqual(before, after))
    return t('The operator writes {target}, but changes nothing.', { target });
  if (request.subresource === 'status') return describeStatus(target, after);
  const addedFinalizers = countFinalizers(after) - countFinalizers(before);
  if (addedFinalizers > 0) return t('The operator adds a finalizer to {target}.', { target });
  if (addedFinalizers < 0) return t('The operator removes a finalizer from {target}.', { target });
  const fields = joinItems(findChanges(before, after).slice(0, 3));
  const details = formatKeys(after) || t(' ({details})', { details: fields });
  return t('The operator changes {target}{details}.', { target, details });
}

function countFinalizers({ metadata }: Stored): number {
  return metadata.finalizers?.length ?? 0;
}

function formatKeys(object: Stored): string {
  if (object.kind !== 'ConfigMap') return '';
  const keys = joinItems(Object.keys((object as ConfigMap).data ?? {}));
  return t(' (keys: {keys})', { keys: keys || t('object::none') });
}

function describeStatus(target: string, site: Stored): string {
  const ready = getReadyCondition(site as Stored<Website>);
  if (!ready) return t('The operator updates the status of {target}: no Ready.', { target });
  return t(
    'The operator updates the status of {target}: Ready {status}, generation {generation}.',
    { target, status: ready.status, generation: String(ready.observedGeneration) },
  );
}

/** Returns the names of the innermost fields that differ. */
function findChanges(before: unknown, after: unknown, name = ''): string[] {
  if (['resourceVersion', 'generation'].includes(name) || deepEqual(before, after)) return [];
  if (!isObject(before) || !isObject(after)) return [name];
  const fields = Object.keys({ ...before, ...after });
  return fields.flatMap((field) => findChanges(before[field], after[field], field));
}
