import { joinClauses, t } from '#simulation';
import { endpointOf, type WebPod } from './cluster/web-pods.ts';

/** The connections sent to an endpoint, and how many of them found its Pod gone or not ready. */
export interface Count {
  readonly total: number;
  readonly failed: number;
}

/** Counts the connections that each endpoint has received in each mode. */
export class Tally {
  private readonly counts = new Map<string, { iptables: Count; ipvs: Count }>();

  /** Counts a connection, unless it reached no endpoint. */
  add(mode: 'iptables' | 'ipvs', endpoint: string | undefined, pods: readonly WebPod[]): void {
    if (endpoint === undefined) return;
    const counts = this.of(endpoint);
    const { total, failed } = counts[mode];
    const isReady = pods.some((pod) => endpointOf(pod) === endpoint && pod.state === 'ready');
    const count = { total: total + 1, failed: isReady ? failed : failed + 1 };
    this.counts.set(endpoint, { ...counts, [mode]: count });
  }

  of(endpoint: string): { readonly iptables: Count; readonly ipvs: Count } {
    const none = { total: 0, failed: 0 };
    return this.counts.get(endpoint) ?? { iptables: none, ipvs: none };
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
