import type { Service } from 'course/kit';

/**
 * Returns the variables that let containers find Services without DNS, such as `WEB_SERVICE_HOST`
 * and `WEB_SERVICE_PORT`. They cover the apiserver and the Services in the Pod's namespace.
 * Upstream: kubernetes pkg/kubelet/envvars/envvars.go, FromServices.
 */
export function serviceVariables(
  services: readonly Service[],
  namespace: string,
  withLinks: boolean,
): Map<string, string> {
  const visible = services.filter(({ metadata, spec }) => {
    if (!spec?.clusterIP || spec.clusterIP === 'None' || !spec.ports?.length) return false;
    const isApiServer = metadata?.namespace === 'default' && metadata.name === 'kubernetes';
    return isApiServer || (withLinks && metadata?.namespace === namespace);
  });
  return new Map(visible.flatMap(variablesOf));
}

function variablesOf({ metadata, spec }: Service): [string, string][] {
  const name = variableName(metadata?.name ?? '');
  const host = spec?.clusterIP ?? '';
  const ports = spec?.ports ?? [];
  const first = ports[0]!;
  const named = ports.filter((port) => port.name);
  return [
    [`${name}_SERVICE_HOST`, host],
    [`${name}_SERVICE_PORT`, String(first.port)],
    ...named.map((port): [string, string] => [
      `${name}_SERVICE_PORT_${variableName(port.name!)}`,
      String(port.port),
    ]),
    [`${name}_PORT`, `${(first.protocol ?? 'TCP').toLowerCase()}://${host}:${first.port}`],
    ...ports.flatMap(({ port, protocol = 'TCP' }): [string, string][] => {
      const link = `${name}_PORT_${port}_${protocol}`;
      return [
        [link, `${protocol.toLowerCase()}://${host}:${port}`],
        [`${link}_PROTO`, protocol.toLowerCase()],
        [`${link}_PORT`, String(port)],
        [`${link}_ADDR`, host],
      ];
    }),
  ];
}

function variableName(name: string): string {
  const upper = name.replace(/[-.]/g, '_').toUpperCase();
  return /^[0-9]/.test(upper) ? `_${upper}` : upper;
}
