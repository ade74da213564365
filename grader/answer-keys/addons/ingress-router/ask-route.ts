import { type Ingress, type IngressServiceBackend, keyOf, type Service } from 'course/kit';
import {
  type RouterObjects,
  route,
  type Target,
  type WebRequest,
} from '#exercise/addons/ingress-router';
import { attachCalls } from '#suite';

/** Calls `route`. A failure tells the objects in short. */
export function askRoute(objects: RouterObjects, request: WebRequest): Target | undefined {
  attachCalls(() => [tellRoute(objects, request)]);
  return route(objects, request);
}

/** A call of `route`, with a line for each Ingress, rule and Service. */
export function tellRoute(
  { ingresses, services }: RouterObjects,
  { host, path }: WebRequest,
): string {
  const call = `route(objects, { host: '${host}', path: '${path}' })`;
  return [call, ...ingresses.flatMap(tellIngress), ...services.map(tellService)].join('\n  ');
}

function tellIngress({ metadata = {}, spec = {} }: Ingress): string[] {
  const created = metadata.creationTimestamp?.slice(11, 16);
  const rules = (spec.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map(
      ({ pathType, path, backend }) =>
        `  ${pathType} ${host}${path} ${tellBackend(backend.service)}`,
    ),
  );
  return [
    `Ingress ${keyOf({ metadata })}, class ${spec.ingressClassName}, created at ${created}`,
    ...rules,
    ...(spec.defaultBackend
      ? [`  defaultBackend ${tellBackend(spec.defaultBackend.service)}`]
      : []),
  ];
}

function tellBackend(service: IngressServiceBackend | undefined): string {
  return service
    ? `to ${service.name}, port ${service.port?.name ?? service.port?.number}`
    : 'without a service';
}

function tellService(service: Service): string {
  const ports = (service.spec?.ports ?? []).map(
    ({ name, port }) => `port ${port}${name ? ` (${name})` : ''}`,
  );
  return `Service ${keyOf(service)}: ${ports.join(', ') || 'no ports'}`;
}
