// Events are served by two APIs. Every Event gets the lenient validation of core `v1`, and those
// written through `events.k8s.io/v1` get stricter rules too. That API calls `reportingComponent`
// `reportingController`, so errors use the client's name for it.
import {
  deepEqual,
  type FieldError,
  type ResourceStrategy,
  type Event as StoredEvent,
  type Unstructured,
} from 'course/kit';
import { invalidValue, validateString } from '#apimachinery';
import { findNewErrors } from './fields/new-errors.ts';
import { dnsSubdomain, qualifiedName } from './fields/text-formats.ts';
import { invalidIf, requiredIf, validateImmutableField } from './fields/validators.ts';

type Event = Partial<Omit<StoredEvent, 'apiVersion' | 'kind'>>;

/**
 * The strategy for Events.
 * Upstream: kubernetes pkg/apis/core/validation/events.go, legacyValidateEvent.
 */
export const eventStrategy: Partial<ResourceStrategy> = {
  validate: (event) => validateEvent(event, 'reportingComponent'),
};

/**
 * Applies the stricter validation of `events.k8s.io/v1`. The event has already been converted to
 * the `v1` field names.
 */
export function validateStrictEvent(event: Unstructured, old?: Unstructured): FieldError[] {
  return [
    ...findNewErrors((each) => validateEvent(each, 'reportingController'), event, old),
    ...(old ? validateEventUpdate(event, old) : validateEventCreate(event)),
  ];
}

/** `reporterField` is the name of `reportingComponent` in the client's API version. */
function validateEvent(event: Event, reporterField: string): FieldError[] {
  return [
    ...validateNamespace(event),
    ...(event.eventTime ? validateReportingFields(event, reporterField) : []),
  ];
}

function validateEventCreate(event: Unstructured): FieldError[] {
  const { eventTime, series, type = '' } = event as Event;
  const { name } = event.metadata ?? {};
  return [
    ...(name ? validateString('metadata.name', name, dnsSubdomain) : []),
    ...validateSeries(series),
    ...requiredIf(!eventTime, 'eventTime'),
    ...invalidIf(type !== 'Normal' && type !== 'Warning', 'type', '', `has invalid value: ${type}`),
    ...['firstTimestamp', 'lastTimestamp', 'count', 'source']
      .filter((field) => event[field] && !deepEqual(event[field], {}))
      .map((field) => invalidValue(field, '', 'needs to be unset')),
  ];
}

/**
 * The fields that an update can't change (only `series` can), each with the value that stands in
 * when it's missing.
 */
const immutableFields = {
  ...{ involvedObject: {}, reason: '', message: '', source: {}, firstTimestamp: null },
  ...{ lastTimestamp: null, count: 0, type: '', eventTime: null, action: '', related: null },
  ...{ reportingComponent: '', reportingInstance: '' },
};

function validateEventUpdate(event: Unstructured, old: Unstructured): FieldError[] {
  return [
    ...(deepEqual(event.series, old.series) ? [] : validateSeries((event as Event).series)),
    ...Object.entries(immutableFields).flatMap(([name, zeroValue]) =>
      validateImmutableField(
        name.replace('Component', 'Controller'),
        event[name] ?? zeroValue,
        old[name] ?? zeroValue,
      ),
    ),
  ];
}

function validateSeries(series: Event['series']): FieldError[] {
  if (!series) return [];
  return [
    ...invalidIf((series.count ?? 0) < 2, 'series.count', '', 'should be at least 2'),
    ...requiredIf(!series.lastObservedTime, 'series.lastObservedTime'),
  ];
}

/**
 * Requires an event to be in its object's namespace, or in `default` for a cluster-scoped object.
 */
function validateNamespace({ metadata, involvedObject, eventTime }: Event): FieldError[] {
  const { namespace = '' } = involvedObject ?? {};
  const systemNamespaces = eventTime ? ['default', 'kube-system'] : ['default'];
  const isValid = namespace
    ? eventTime || namespace === metadata?.namespace
    : systemNamespaces.includes(metadata?.namespace ?? 'default');
  return invalidIf(
    !isValid,
    'involvedObject.namespace',
    namespace,
    'does not match event.namespace',
  );
}

function validateReportingFields(event: Event, reporterField: string): FieldError[] {
  const { reportingComponent = '' } = event;
  const tooLong = (name: keyof Event, text = '', maxLength = 128) =>
    invalidIf(text.length > maxLength, name, '', `can have at most ${maxLength} characters`);
  return [
    ...requiredIf(!reportingComponent, reporterField),
    ...validateString(reporterField, reportingComponent, qualifiedName),
    ...(['reportingInstance', 'action', 'reason'] as const).flatMap((name) => [
      ...requiredIf(!event[name], name),
      ...tooLong(name, event[name]),
    ]),
    ...tooLong('message', event.message, 1024),
  ];
}
