import type { FieldError, ResourceStrategy } from 'course/kit';
import { checkText, invalidValue, requiredValue } from '#apimachinery';
import { errorIf } from './fields/rule-lists.ts';
import { qualifiedName } from './fields/text-formats.ts';

interface Event {
  readonly metadata?: { readonly namespace?: string };
  readonly involvedObject?: { readonly namespace?: string };
  readonly eventTime?: string;
  readonly reportingComponent?: string;
  readonly reportingInstance?: string;
  readonly action?: string;
  readonly reason?: string;
  readonly message?: string;
}

/** Settled by kubernetes pkg/apis/core/validation/events.go, legacyValidateEvent. */
export const eventStrategy: Partial<ResourceStrategy> = {
  validate: (event: Event) => [...checkPlace(event), ...(event.eventTime ? checkReport(event) : [])],
};

/** An event is in the namespace of its object, or in `default` if that has none. */
function checkPlace({ metadata, involvedObject, eventTime }: Event): FieldError[] {
  const { namespace = '' } = involvedObject ?? {};
  const places = eventTime ? ['default', 'kube-system'] : ['default'];
  const fits = namespace
    ? eventTime || namespace === metadata?.namespace
    : places.includes(metadata?.namespace ?? 'default');
  return errorIf(!fits, invalidValue('involvedObject.namespace', namespace, 'does not match event.namespace'));
}

function checkReport(event: Event): FieldError[] {
  const { reportingComponent = '' } = event;
  const tooLong = (name: keyof Event, text = '', most = 128) =>
    errorIf(text.length > most, invalidValue(name, '', `can have at most ${most} characters`));
  return [
    ...errorIf(!reportingComponent, requiredValue('reportingComponent')),
    ...checkText('reportingComponent', reportingComponent, qualifiedName),
    ...(['reportingInstance', 'action', 'reason'] as const).flatMap((name) => [
      ...errorIf(!event[name], requiredValue(name)),
      ...tooLong(name, event[name]),
    ]),
    ...tooLong('message', event.message, 1024),
  ];
}
