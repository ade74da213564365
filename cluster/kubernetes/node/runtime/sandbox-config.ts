import { type Pod, quantityValue } from 'course/kit';
import type { PodSandboxConfig } from '#kubernetes-logic';

/** Extracts the sandbox configuration from a Pod's spec. */
export function getSandboxConfig({ metadata, spec }: Pod): PodSandboxConfig {
  const { hostname, subdomain, hostAliases, dnsPolicy, dnsConfig, volumes = [] } = spec ?? {};
  const memoryLimit = quantityValue(spec?.resources?.limits?.memory ?? '0');
  const emptyDirs = volumes.flatMap(({ name, emptyDir }) => {
    if (!emptyDir) return [];
    const { medium, sizeLimit = '0' } = emptyDir;
    const hasLimit = quantityValue(sizeLimit) > 0;
    return { name, isInMemory: Boolean(medium), ...(hasLimit && { sizeLimit: `${sizeLimit}` }) };
  });
  return {
    hostname: truncateHostname(hostname || metadata!.name!),
    ...(subdomain && { subdomain }),
    ...(hostAliases?.length && { hostAliases }),
    ...(dnsPolicy === 'None' && { dnsPolicy }),
    ...(dnsConfig && { dnsConfig }),
    ...(volumes.some((each) => each.hostPath ?? each.persistentVolumeClaim ?? each.ephemeral) && {
      disk: true,
    }),
    ...(emptyDirs.length > 0 && { emptyDirs }),
    ...(spec?.shareProcessNamespace && { sharesProcesses: true }),
    ...(memoryLimit > 0 && { memoryLimit }),
  };
}

/** Linux limits a hostname to 64 characters. */
function truncateHostname(name: string): string {
  return name.slice(0, 63).replace(/[-.]+$/, '');
}
