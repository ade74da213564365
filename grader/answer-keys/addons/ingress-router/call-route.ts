import { type Ingress, type IngressServiceBackend, keyOf, type Service } from 'course/kit';
import {
  type RouterObjects,
  route,
  type Target,
  type WebRequest,
} from '#exercise/addons/ingress-router';
import { attachCalls } from '#suite';

/** Calls the learner's `route` and attaches a summary of the arguments to any failure. */
export function callRoute(objects: RouterObjects, request: WebRequest): Target | undefined {
  attachCalls(() => [formatRouteCall(objects, request)]);
  return route(objects, request);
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
    ({ name, port }) => `port ${port}${name ? ` (${name})` : ''}`,
  );
  return `Service ${keyOf(service)}: ${ports.join(', ') || 'no ports'}`;
}
