import type { PodDNSConfig } from 'course/kit';

/** Whose names are looked up, and how its spec wants it. */
export interface Resolving {
  readonly namespace: string;
  readonly dnsPolicy?: string | undefined;
  readonly dnsConfig?: PodDNSConfig | undefined;
}

/**
 * How programs in a Pod look up names, as /etc/resolv.conf. Short names are first looked for in the Pod's own namespace.
 * Upstream: kubernetes pkg/kubelet/network/dns/dns.go, GetPodDNS.
 */
export function resolverSettings(
  address: string,
  { namespace, dnsPolicy, dnsConfig = {} }: Resolving,
): string {
  const usual = {
    nameservers: [address],
    searches: [`${namespace}.svc.cluster.local`, 'svc.cluster.local', 'cluster.local'],
    options: [['ndots', '5']] as const,
  };
  const { nameservers, searches, options } =
    dnsPolicy === 'None' ? { nameservers: [], searches: [], options: [] } : usual;
  const own = (dnsConfig.options ?? []).map(({ name = '', value }) => [name, value] as const);
  const all = new Map<string, string | undefined>([...options, ...own]);
  const words = Array.from(all, ([name, value]) => (value ? `${name}:${value}` : name));
  return [
    line('search', [...searches, ...(dnsConfig.searches ?? [])]),
    ...[...new Set([...nameservers, ...(dnsConfig.nameservers ?? [])])].map((each) =>
      line('nameserver', [each]),
    ),
    line('options', words),
  ].join('');
}

function line(name: string, words: readonly string[]): string {
  return words.length > 0 ? `${name} ${[...new Set(words)].join(' ')}\n` : '';
}
