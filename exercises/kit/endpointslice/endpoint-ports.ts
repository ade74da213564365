import type { EndpointPort, Pod, Service, ServicePort } from '../kubernetes.ts';

/**
 * On which ports a Pod serves the ports of a Service. A port whose name the Pod does not know is left out.
 *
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

/** A name is looked for in the containers first, then in the init containers that run beside them. */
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

/** A text that is the same for the same ports. For no ports, the real apiserver sends null. */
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
