import { deepEqual, type FieldError, type ResourceStrategy, type Unstructured } from 'course/kit';
import { invalidValue, requiredValue, validateString } from '#apimachinery';
import { findNewErrors } from './fields/new-errors.ts';
import { checkUnchanged, errorIf } from './fields/rule-lists.ts';
import { dnsSubdomain, qualifiedName } from './fields/text-formats.ts';

interface Event {
  readonly metadata?: { readonly namespace?: string };
  readonly involvedObject?: { readonly namespace?: string };
  readonly eventTime?: string;
  readonly reportingComponent?: string;
  readonly reportingInstance?: string;
  readonly action?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly type?: string;
  readonly series?: { readonly count?: number; readonly lastObservedTime?: string };
}

/** Upstream: kubernetes pkg/apis/core/validation/events.go, legacyValidateEvent. */
export const eventStrategy: Partial<ResourceStrategy> = {
  validate: (event) => checkEvent(event, 'reportingComponent'),
};

/** What is wrong with an event that comes through `events.k8s.io/v1`, where more is asked. It has the names of `v1` here. */
export function checkStrictEvent(event: Unstructured, old?: Unstructured): FieldError[] {
  return [
    ...findNewErrors((each) => checkEvent(each, 'reportingController'), event, old),
    ...(old ? checkUpdate(event, old) : checkNew(event)),
  ];
}

/** `reporter` is what the client calls the field. */
function checkEvent(event: Event, reporter: string): FieldError[] {
  return [...checkPlace(event), ...(event.eventTime ? checkReport(event, reporter) : [])];
}

function checkNew(event: Unstructured): FieldError[] {
  const { eventTime, series, type = '' } = event as Event;
  const { name } = event.metadata ?? {};
  return [
    ...(name ? validateString('metadata.name', name, dnsSubdomain) : []),
    ...checkSeries(series),
    ...errorIf(!eventTime, requiredValue('eventTime')),
    ...errorIf(
      type !== 'Normal' && type !== 'Warning',
      invalidValue('type', '', `has invalid value: ${type}`),
    ),
    ...['firstTimestamp', 'lastTimestamp', 'count', 'source']
      .filter((field) => event[field] && !deepEqual(event[field], {}))
      .map((field) => invalidValue(field, '', 'needs to be unset')),
  ];
}

/** Only the series of an event goes on. The values are those of missing fields. */
const fixed = {
  ...{ involvedObject: {}, reason: '', message: '', source: {}, firstTimestamp: null },
  ...{ lastTimestamp: null, count: 0, type: '', eventTime: null, action: '', related: null },
  ...{ reportingComponent: '', reportingInstance: '' },
};

function checkUpdate(event: Unstructured, old: Unstructured): FieldError[] {
  return [
    ...(deepEqual(event.series, old.series) ? [] : checkSeries((event as Event).series)),
    ...Object.entries(fixed).flatMap(([name, none]) =>
      checkUnchanged(
        name.replace('Component', 'Controller'),
        event[name] ?? none,
        old[name] ?? none,
      ),
    ),
  ];
}

function checkSeries(series: Event['series']): FieldError[] {
  if (!series) return [];
  return [
    ...errorIf((series.count ?? 0) < 2, invalidValue('series.count', '', 'should be at least 2')),
    ...errorIf(!series.lastObservedTime, requiredValue('series.lastObservedTime')),
  ];
}

/** An event is in the namespace of its object, or in `default` if that has none. */
function checkPlace({ metadata, involvedObject, eventTime }: Event): FieldError[] {
  const { namespace = '' } = involvedObject ?? {};
  const places = eventTime ? ['default', 'kube-system'] : ['default'];
  const fits = namespace
    ? eventTime || namespace === metadata?.namespace
    : places.includes(metadata?.namespace ?? 'default');
  return errorIf(
    !fits,
    invalidValue('involvedObject.namespace', namespace, 'does not match event.namespace'),
  );
}

function checkReport(event: Event, reporter: string): FieldError[] {
  const { reportingComponent = '' } = event;
  const tooLong = (name: keyof Event, text = '', most = 128) =>
    errorIf(text.length > most, invalidValue(name, '', `can have at most ${most} characters`));
  return [
    ...errorIf(!reportingComponent, requiredValue(reporter)),
    ...validateString(reporter, reportingComponent, qualifiedName),
    ...(['reportingInstance', 'action', 'reason'] as const).flatMap((name) => [
      ...errorIf(!event[name], requiredValue(name)),
      ...tooLong(name, event[name]),
    ]),
    ...tooLong('message', event.message, 1024),
  ];
}
