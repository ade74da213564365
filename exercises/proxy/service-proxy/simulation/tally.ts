import { endpointOf, type WebPod } from './cluster/web-pods.ts';

/** How many connections each endpoint got, by the mode that chose it. */
export class Tally {
  private readonly counts = new Map<string, { iptables: number; ipvs: number }>();

  /** A connection that nobody got is not counted. */
  add(mode: 'iptables' | 'ipvs', endpoint: string | undefined): void {
    if (endpoint === undefined) return;
    const count = this.of(endpoint);
    this.counts.set(endpoint, { ...count, [mode]: count[mode] + 1 });
  }

  of(endpoint: string): { readonly iptables: number; readonly ipvs: number } {
    return this.counts.get(endpoint) ?? { iptables: 0, ipvs: 0 };
  }
}

/** Where many connections went. */
export function crowdSentence(
  mode: 'iptables' | 'ipvs',
  goals: readonly (string | undefined)[],
  pods: readonly WebPod[],
): string {
  const shares = pods
    .map((pod) => ({ pod, count: goals.filter((goal) => goal === endpointOf(pod)).length }))
    .filter(({ count }) => count > 0)
    .map(({ pod, count }) => `${pod.name}${pod.state === 'gone' ? ' (gone)' : ''} ${count}`);
  if (shares.length === 0)
    return `With ${mode === 'ipvs' ? 'IPVS' : mode}, all ${goals.length} connections are rejected.`;
  const way = mode === 'iptables' ? 'Picking at random, iptables' : 'Using round robin, IPVS';
  return `${way} distributes ${goals.length} connections: ${shares.join(', ')}.`;
}
