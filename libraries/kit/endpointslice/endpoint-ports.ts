import type { EndpointPort, Pod, Service, ServicePort } from '../kubernetes.ts';

/**
 * Returns the ports on which a Pod serves a Service's ports. Skips named ports that the Pod doesn't define.
 * Upstream: kubernetes v1.32, staging/src/k8s.io/endpointslice/utils.go, getEndpointPorts and FindPort.
 */
export function endpointPorts({ spec }: Service, pod: Pod): EndpointPort[] {
  const served = spec?.ports?.flatMap((servicePort) => {
    const { name = '', protocol = 'TCP', appProtocol } = servicePort;
    const port = targetPort(servicePort, pod);
    if (port === undefined) return [];
    return [{ name, port, protocol, ...(appProtocol && { appProtocol }) }];
  });
  return served ?? [];
}

/** Looks up a named port in the regular containers first, then in the sidecars. */
function targetPort(servicePort: ServicePort, { spec }: Pod): number | undefined {
  const { port, targetPort = port, protocol = 'TCP' } = servicePort;
  if (typeof targetPort === 'number') return targetPort;
  const sidecars = spec?.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always');
  return [spec?.containers, sidecars]
    .flat()
    .flatMap((container) => container?.ports)
    .find((each) => each?.name === targetPort && (each.protocol ?? 'TCP') === protocol)
    ?.containerPort;
}

/** Returns the same string for the same ports. The real apiserver sends null for no ports. */
export function portsKey(ports?: readonly EndpointPort[] | null): string {
  return JSON.stringify(
    (ports ?? []).map(({ name, port, protocol, appProtocol }) => [
      name,
      port,
      protocol,
      appProtocol,
    ]),
  );
}
