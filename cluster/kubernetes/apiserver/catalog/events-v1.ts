import { apiResources, invalid, type Unstructured } from 'course/kit';
import { validateStrictEvent } from '../defaults-and-validation/events.ts';
import type { VersionConverter } from './served-resource.ts';

/** Maps `v1` field names to their new names in `events.k8s.io/v1`. */
const renamedFields = {
  involvedObject: 'regarding',
  message: 'note',
  reportingComponent: 'reportingController',
  source: 'deprecatedSource',
  firstTimestamp: 'deprecatedFirstTimestamp',
  lastTimestamp: 'deprecatedLastTimestamp',
  count: 'deprecatedCount',
};

const toNew = renamedFields;
const toOld = invert(renamedFields);

const objectReferenceFields = [
  'kind',
  'namespace',
  'name',
  'uid',
  'apiVersion',
  'resourceVersion',
  'fieldPath',
];

/**
 * Converts Events to and from the newer `events.k8s.io` group. Both groups serve the same objects.
 * Upstream: kubernetes pkg/apis/events/v1/conversion.go.
 */
export const eventsV1Converter: VersionConverter = {
  storageResource: apiResources.events,
  read: (object) => ({ ...renameFields(object, toNew), apiVersion: 'events.k8s.io/v1' }),
  write: (object) => ({ ...renameFields(object, toOld), apiVersion: 'v1' }),
  check(object, old) {
    const errors = validateStrictEvent(object, old);
    if (errors.length > 0) throw invalid(apiResources.events, object.metadata?.name ?? '', errors);
  },
  fields: {
    ...Object.fromEntries(
      ['metadata.name', 'metadata.namespace', 'reason', 'type'].map((field) => [field, field]),
    ),
    ...Object.fromEntries(
      objectReferenceFields.map((field) => [`regarding.${field}`, `involvedObject.${field}`]),
    ),
    reportingController: 'reportingComponent',
  },
};

function renameFields(
  object: Unstructured,
  newNames: Readonly<Record<string, string>>,
): Unstructured {
  return Object.fromEntries(
    Object.entries(object).map(([name, value]) => [
      Object.hasOwn(newNames, name) ? newNames[name] : name,
      value,
    ]),
  );
}

function invert(map: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(map).map(([key, value]) => [value, key]));
}
