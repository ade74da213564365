import type { Pod } from 'course/kit';
import type { PodSandboxConfig } from '#small-cluster';

/** What a Pod's spec says of its sandbox. */
export function readWishes({ metadata, spec }: Pod): PodSandboxConfig {
  const { hostname, subdomain, hostAliases, dnsPolicy, dnsConfig, volumes = [] } = spec ?? {};
  return {
    hostname: cutHostname(hostname || metadata!.name!),
    ...(subdomain && { subdomain }),
    ...(hostAliases?.length && { hostAliases }),
    ...(dnsPolicy === 'None' && { dnsPolicy }),
    ...(dnsConfig && { dnsConfig }),
    ...(volumes.some((each) => each.hostPath ?? each.persistentVolumeClaim) && { disk: true }),
  };
}

/** Linux takes no name of more than 64 letters for a computer. */
function cutHostname(name: string): string {
  return name.slice(0, 63).replace(/[-.]+$/, '');
}
