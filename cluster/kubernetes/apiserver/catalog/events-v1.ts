import { apiResources, invalid, type Unstructured } from 'course/kit';
import { checkStrictEvent } from '../defaults-and-validation/events.ts';
import type { OtherVersion } from './served-resource.ts';

/** The fields that have another name in `events.k8s.io/v1`, by the one that they have in `v1`. */
const names = {
  involvedObject: 'regarding',
  message: 'note',
  reportingComponent: 'reportingController',
  source: 'deprecatedSource',
  firstTimestamp: 'deprecatedFirstTimestamp',
  lastTimestamp: 'deprecatedLastTimestamp',
  count: 'deprecatedCount',
};

const [toNew, toOld] = [names, invert(names)];

const ofObject = ['kind', 'namespace', 'name', 'uid', 'apiVersion', 'resourceVersion', 'fieldPath'];

/** The newer API group of events. They are the same objects. Upstream: kubernetes pkg/apis/events/v1/conversion.go. */
export const eventInOwnGroup: OtherVersion = {
  of: apiResources.events,
  read: (object) => ({ ...rename(object, toNew), apiVersion: 'events.k8s.io/v1' }),
  write: (object) => ({ ...rename(object, toOld), apiVersion: 'v1' }),
  check(object, old) {
    const errors = checkStrictEvent(object, old);
    if (errors.length > 0) throw invalid(apiResources.events, object.metadata?.name ?? '', errors);
  },
  fields: {
    ...Object.fromEntries(
      ['metadata.name', 'metadata.namespace', 'reason', 'type'].map((field) => [field, field]),
    ),
    ...Object.fromEntries(
      ofObject.map((field) => [`regarding.${field}`, `involvedObject.${field}`]),
    ),
    reportingController: 'reportingComponent',
  },
};

function rename(object: Unstructured, to: Readonly<Record<string, string>>): Unstructured {
  return Object.fromEntries(
    Object.entries(object).map(([name, value]) => [
      Object.hasOwn(to, name) ? to[name] : name,
      value,
    ]),
  );
}

function invert(map: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(map).map(([key, value]) => [value, key]));
}
