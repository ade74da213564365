import { type Ingress, type IngressServiceBackend, keyOf, type Service } from 'course/kit';
import { expect } from 'vitest';
import {
  type RouterObjects,
  route,
  type Target,
  type WebRequest,
} from '#exercise/addons/ingress-router';
import { attachCalls } from '#suite';
import { classes, old, request, web } from './objects.ts';

/** Calls the learner's `route` and attaches a summary of the arguments to any failure. */
export function routeTo(overrides: Partial<RouterObjects>, url: string): Target | undefined {
  const objects = { ingresses: [], classes, services: [web, old], ...overrides };
  attachCalls(() => [formatRouteCall(objects, request(url))]);
  return route(objects, request(url));
}

/** Compares a result of `route`. */
export function expectTarget(
  actual: Target | undefined,
  expected: Target | undefined,
  note = '',
): void {
  const message = [findBrokenRule(actual, expected), note, 'Compared: the result of route'];
  expect(actual, message.filter(Boolean).join('. ')).toEqual(expected);
}

/** Returns the rule for the field that differs, or '' if the wrong backend was chosen. */
function findBrokenRule(actual: Target | undefined, expected: Target | undefined): string {
  if (!expected || actual?.ingress !== expected.ingress) return '';
  if (actual.service === expected.service) return 'Rule 14';
  const nameOf = ({ service }: Target) => String(service).split('/').at(-1);
  return nameOf(actual) === nameOf(expected)
    ? 'Rule 13: The service field has the form namespace/name'
    : '';
}

/** Formats a call to `route`, with one line for each Ingress, rule and Service. */
export function formatRouteCall(
  { ingresses, services }: RouterObjects,
  { host, path }: WebRequest,
): string {
  const call = `route(objects, { host: '${host}', path: '${path}' })`;
  return [call, ...ingresses.flatMap(formatIngress), ...services.map(formatService)].join('\n  ');
}

function formatIngress({ metadata = {}, spec = {} }: Ingress): string[] {
  const created = metadata.creationTimestamp?.slice(11, 16);
  const rules = (spec.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map(
      ({ pathType, path, backend }) =>
        `  ${pathType} ${host}${path} ${formatBackend(backend.service)}`,
    ),
  );
  return [
    `Ingress ${keyOf({ metadata })}, class ${spec.ingressClassName}, created at ${created}`,
    ...rules,
    ...(spec.defaultBackend
      ? [`  defaultBackend ${formatBackend(spec.defaultBackend.service)}`]
      : []),
  ];
}

function formatBackend(service: IngressServiceBackend | undefined): string {
  return service
    ? `to ${service.name}, port ${service.port?.name ?? service.port?.number}`
    : 'without a service';
}

function formatService(service: Service): string {
  const ports = (service.spec?.ports ?? []).map(
    ({ name, port, targetPort }) =>
      `${name ?? 'unnamed port'} ${port}${targetPort ? ` (targetPort ${targetPort})` : ''}`,
  );
  return `Service ${keyOf(service)}: ${ports.join(', ') || 'no ports'}`;
}
