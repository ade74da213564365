import type { FieldError, LifecycleHandler, Probe } from 'course/kit';
import {
  checkChoice,
  checkNotNegative,
  forbiddenValue,
  invalidValue,
  requiredValue,
} from '#apimachinery';
import { checkPortReference } from '../fields/ports.ts';

/** What is wrong with a probe. Settled by kubernetes pkg/apis/core/validation/validation.go, validateProbe. */
export function checkProbe(field: string, probe: Probe | undefined, kind: string): FieldError[] {
  if (!probe) return [];
  const { successThreshold = 1 } = probe;
  const counts = [
    ...(['initialDelaySeconds', 'timeoutSeconds', 'periodSeconds'] as const),
    ...(['successThreshold', 'failureThreshold'] as const),
  ];
  return [
    ...checkHandler(field, probe),
    ...counts.flatMap((name) => checkNotNegative(`${field}.${name}`, probe[name])),
    ...(kind !== 'readinessProbe' && successThreshold !== 1
      ? [invalidValue(`${field}.successThreshold`, successThreshold, 'must be 1')]
      : []),
  ];
}

const ways = ['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep'] as const;

/** What is wrong with the way in which a container is asked or told something. There must be one. */
export function checkHandler(field: string, handler: Probe & LifecycleHandler): FieldError[] {
  const [first, ...others] = ways.filter((way) => way in handler);
  if (!first) return [requiredValue(field, 'must specify a handler type')];
  return [
    ...checkWay(field, handler),
    ...others.map((way) =>
      forbiddenValue(`${field}.${way}`, 'may not specify more than 1 handler type'),
    ),
  ];
}

function checkWay(field: string, handler: Probe & LifecycleHandler): FieldError[] {
  const { exec, httpGet, tcpSocket, grpc } = handler;
  if (exec) return exec.command?.length ? [] : [requiredValue(`${field}.exec.command`)];
  if (httpGet)
    return [
      ...checkPortReference(`${field}.httpGet.port`, httpGet.port),
      ...checkChoice(`${field}.httpGet.scheme`, httpGet.scheme, ['HTTP', 'HTTPS']),
    ];
  if (tcpSocket) return checkPortReference(`${field}.tcpSocket.port`, tcpSocket.port);
  return grpc ? checkPortReference(`${field}.grpc.port`, grpc.port) : [];
}
