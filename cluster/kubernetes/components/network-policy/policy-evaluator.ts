import type { Lister, NetworkPolicy } from 'course/kit';
import type { ClusterParts } from '../../parts.ts';
import type { PolicyQuery } from './query.ts';
import {
  type ConnectionEnd,
  type ConnectionTarget,
  type PeerListers,
  resolvePeer,
  resolveTargets,
} from './resolve-peers.ts';

type PolicyPart = ClusterParts['proxy/network-policy'];
type Listers = PeerListers & { readonly policies: Lister<NetworkPolicy> };
type IsAllowed = (from: ConnectionEnd, target: ConnectionTarget) => boolean;

/** Evaluates connections against NetworkPolicies with the exercise's module. */
export class NetworkPolicyEvaluator {
  readonly #part: PolicyPart;
  readonly #listers: Listers;
  /**
   * The decisions from the last forecast, and the resource versions of the policies and namespaces
   * that they're valid for.
   */
  #forecast = { versions: '', decisions: new Map<string, boolean>() };

  constructor(part: PolicyPart, listers: Listers) {
    this.#part = part;
    this.#listers = listers;
  }

  /** Returns, for each peer in `from`, the indexes in `to` that it can't reach. */
  listDenied({ from, to, isForecast }: PolicyQuery): number[][] {
    const policies = this.#listers.policies.list();
    const decide: IsAllowed = (source, target) =>
      this.#part.decide(policies, { from: source, ...target }).allowed;
    const isAllowed = isForecast ? this.#memoize(decide) : decide;
    const destinations = to.map((each) => resolveTargets(this.#listers, each));
    return from.map((peer) => {
      const source = resolvePeer(this.#listers, peer);
      return destinations.flatMap((targets, index) =>
        targets.length === 0 || targets.some((each) => isAllowed(source, each)) ? [] : [index],
      );
    });
  }

  /**
   * Memoizes `decide`. A forecast covers every pair of Pods, so only pairs that changed since the
   * last one are evaluated again.
   */
  #memoize(decide: IsAllowed): IsAllowed {
    const { policies, namespaces } = this.#listers;
    const objects = [...policies.list(), ...namespaces.list()];
    const versions = objects.map(({ metadata }) => metadata.resourceVersion).join();
    const previous = versions === this.#forecast.versions ? this.#forecast.decisions : undefined;
    const decisions = new Map<string, boolean>();
    this.#forecast = { versions, decisions };
    return (from, target) => {
      const key = `${getCacheKey(from)} ${getCacheKey(target.to)} ${target.port} ${target.protocol}`;
      const decision = decisions.get(key) ?? previous?.get(key) ?? decide(from, target);
      decisions.set(key, decision);
      return decision;
    };
  }
}

function getCacheKey({ ip, pod }: ConnectionEnd): string {
  return `${ip}@${pod?.metadata?.resourceVersion}`;
}
