import { joinClauses, t } from '#simulation';
import { endpointOf, type WebPod } from './cluster/web-pods.ts';

/** Counts the connections that each endpoint has received in each mode. */
export class Tally {
  private readonly counts = new Map<string, { iptables: number; ipvs: number }>();

  /** Counts a connection, unless it reached no endpoint. */
  add(mode: 'iptables' | 'ipvs', endpoint: string | undefined): void {
    if (endpoint === undefined) return;
    const count = this.of(endpoint);
    this.counts.set(endpoint, { ...count, [mode]: count[mode] + 1 });
  }

  of(endpoint: string): { readonly iptables: number; readonly ipvs: number } {
    return this.counts.get(endpoint) ?? { iptables: 0, ipvs: 0 };
  }
}

/** Describes how a burst of connections was distributed. */
export function describeBurst(
  mode: 'iptables' | 'ipvs',
  endpoints: readonly (string | undefined)[],
  pods: readonly WebPod[],
): string {
  const shares = pods
    .map((pod) => ({
      pod,
      count: endpoints.filter((endpoint) => endpoint === endpointOf(pod)).length,
    }))
    .filter(({ count }) => count > 0)
    .map(({ pod, count }) =>
      pod.state === 'gone'
        ? t('share::{pod} (gone) {count}', { pod: pod.name, count })
        : t('share::{pod} {count}', { pod: pod.name, count }),
    );
  if (shares.length === 0)
    return t('With {mode}, all {count} connections are rejected.', {
      mode: mode === 'ipvs' ? 'IPVS' : mode,
      count: endpoints.length,
    });
  const values = { count: endpoints.length, shares: joinClauses(shares) };
  return mode === 'iptables'
    ? t('Picking at random, iptables distributes {count} connections: {shares}.', values)
    : t('Using round robin, IPVS distributes {count} connections: {shares}.', values);
}
