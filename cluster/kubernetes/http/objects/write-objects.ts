import { badRequest, type Unstructured } from 'course/kit';
import { keepEmptyFields } from '../../objects/empty-fields.ts';
import { answerObject, makeSuccess } from '../answers.ts';
import type { ApiCall } from '../api-call.ts';
import { readSentObject } from '../bodies.ts';
import { findDeleter, readDeleteOptions } from '../options/delete-options.ts';
import { readListOptions } from '../options/list-options.ts';
import type { WebAnswer } from '../web-request.ts';
import { warnOfOnlyStored } from './only-stored.ts';
import { answerStored } from './present.ts';
import { track } from './track-fields.ts';
import { findView } from './views.ts';

/** `POST`: a new object. */
export function createObject(call: ApiCall): WebAnswer {
  const { object, warnings } = readSentObject(call);
  const placed = track(call, undefined, placeObject(call, object));
  const said = [...warnings, ...warnOfOnlyStored(call, placed)];
  return answerStored(call, call.registry.create(placed), { status: 201, warnings: said });
}

/** `PUT`: the new state of an object, of its status or of its size. */
export function updateObject(call: ApiCall): WebAnswer {
  const { object, warnings } = readSentObject(call);
  const view = findView(call);
  const placed = placeObject(call, object);
  const before = view.show(call.registry.get(call.info.namespace, call.info.name));
  const written = view.store(call, keepEmptyFields(placed, before));
  return answerStored(call, view.show(written), { warnings });
}

/** The object with the place that the URL says. Throws ApiError 400 when the object itself says another one. */
export function placeObject({ info, resource }: ApiCall, object: Unstructured): Unstructured {
  const { name = '', namespace = '' } = object.metadata ?? {};
  if (info.name && name && name !== info.name)
    throw badRequest(
      `the name of the object (${name}) does not match the name on the URL (${info.name})`,
    );
  if (namespace && namespace !== info.namespace && resource.namespaced)
    throw badRequest(
      'the namespace of the provided object does not match the namespace sent on the request',
    );
  const place = {
    ...(info.name && { name: info.name }),
    ...(resource.namespaced && { namespace: info.namespace }),
  };
  return { ...object, metadata: { ...object.metadata, ...place } };
}

/** `DELETE` of one object. */
export function deleteObject(call: ApiCall): WebAnswer {
  const { info, resource } = call;
  const { namespace, name } = info;
  const options = readDeleteOptions(call);
  const registry = findDeleter(call, options);
  const { uid } = registry.get(namespace, name).metadata;
  const left = registry.delete(namespace, name, options);
  if (left) return answerStored(call, left);
  const { group, resource: kind } = resource;
  return answerObject(makeSuccess({ details: { name, ...(group && { group }), kind, uid } }));
}

/** `DELETE` of all that a selection means. */
export function deleteObjects(call: ApiCall): WebAnswer {
  const options = readDeleteOptions(call);
  const registry = findDeleter(call, options);
  const list = registry.list(call.info.namespace, readListOptions(call.query));
  for (const { metadata } of list.items)
    registry.delete(metadata.namespace ?? '', metadata.name, options);
  return answerObject(list);
}
