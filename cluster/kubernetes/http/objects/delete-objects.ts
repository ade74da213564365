import { conflict, type DeleteOptions, formatTime, type Stored } from 'course/kit';
import { hasHabit } from '../../apiserver/catalog/habits.ts';
import { answerObject, makeSuccess } from '../answers.ts';
import type { ApiCall } from '../api-call.ts';
import { findDeleter, readDeleteOptions } from '../options/delete-options.ts';
import { readListOptions } from '../options/list-options.ts';
import type { WebAnswer } from '../web-request.ts';
import { answerList, answerStored } from './present.ts';

/** `DELETE` of one object. */
export function deleteObject(call: ApiCall): WebAnswer {
  const { info, resource } = call;
  const { namespace, name } = info;
  const options = readDeleteOptions(call);
  const registry = findDeleter(call, options);
  const before = registry.get(namespace, name);
  checkPreconditions(call, options, before);
  const left = registry.delete(namespace, name, options);
  if (left) return answerStored(call, left);
  if (hasHabit(resource, 'returnsDeleted')) return answerStored(call, showGone(call, before));
  const { group, resource: kind } = resource;
  const { uid } = before.metadata;
  return answerObject(makeSuccess({ details: { name, ...(group && { group }), kind, uid } }));
}

/** `DELETE` of all that a selection means. */
export function deleteObjects(call: ApiCall): WebAnswer {
  const options = readDeleteOptions(call);
  const registry = findDeleter(call, options);
  const list = registry.list(call.info.namespace, readListOptions(call.query));
  for (const { metadata } of list.items)
    registry.delete(metadata.namespace ?? '', metadata.name, options);
  return answerList(call, list);
}

/** The registry refuses these too, but does not say which one failed. Upstream: apiserver pkg/registry/rest/delete.go. */
function checkPreconditions(call: ApiCall, options: DeleteOptions, { metadata }: Stored): void {
  const { group, kind } = call.resource;
  for (const [field, word, guess] of [
    ['uid', 'UID', 'deleted and then recreated'],
    ['resourceVersion', 'ResourceVersion', 'modified'],
  ] as const) {
    const wanted = options.preconditions?.[field];
    if (!wanted || wanted === metadata[field]) continue;
    const why = `the ${word} in the precondition (${wanted}) does not match the ${word} in record (${metadata[field]}). The object might have been ${guess}`;
    throw conflict({ group, resource: kind }, metadata.name, why);
  }
}

/** A Pod is marked before it goes, even if it goes at once. */
function showGone({ resource, door }: ApiCall, object: Stored): Stored {
  if (resource.resource !== 'pods') return object;
  const marks = { deletionTimestamp: formatTime(door.clock.now()), deletionGracePeriodSeconds: 0 };
  return { ...object, metadata: { ...object.metadata, ...marks } };
}
