import type { Random, ReplicaSet, Stored } from 'course/kit';
import { pluralize } from '#simulation';
import { sizeOf, versionOf } from './part.ts';

/** A simulated Pod. `stepsLeft` counts down to its next state change. */
interface FakePod {
  /** The name of its ReplicaSet. */
  readonly set: string;
  readonly version: string;
  state: 'starting' | 'available' | 'failing' | 'terminating';
  stepsLeft: number;
}

/**
 * Stands in for the ReplicaSet controller and the kubelets: creates, starts and deletes Pods to
 * match each ReplicaSet's size, and computes its status. Methods that change Pods return their
 * narration.
 */
export class PodSimulator {
  /** Oldest first. */
  readonly pods: FakePod[] = [];
  /** Versions whose Pods always crash on startup. */
  readonly brokenVersions = new Set<string>();

  constructor(private readonly random: Random) {}

  /** Returns a ReplicaSet's Pods in the given state, or by default all that aren't terminating. */
  podsOf({ metadata }: Stored<ReplicaSet>, state?: FakePod['state']): FakePod[] {
    const owned = this.pods.filter(({ set }) => set === metadata.name);
    return owned.filter((pod) => (state ? pod.state === state : pod.state !== 'terminating'));
  }

  listAvailable(): FakePod[] {
    return this.pods.filter(({ state }) => state === 'available');
  }

  /** Creates or deletes Pods until their number matches the ReplicaSet's size. */
  reconcile(set: Stored<ReplicaSet>): string[] {
    const missing = sizeOf(set) - this.podsOf(set).length;
    if (missing > 0) return this.createPods(set, missing);
    return missing < 0 ? this.deletePods(set, -missing) : [];
  }

  /** Advances every Pod by one step. */
  tick(): string[] {
    const counts = new Map<string, number>();
    for (const pod of [...this.pods]) {
      pod.stepsLeft -= 1;
      if (pod.stepsLeft > 0) continue;
      const transition = this.transition(pod);
      if (transition) counts.set(transition, (counts.get(transition) ?? 0) + 1);
    }
    return [...counts].map(([transition, count]) => {
      const [version, singular, plural] = transition.split('|');
      return `${pluralize(count, 'Pod')} of ${version} ${count === 1 ? singular : plural}.`;
    });
  }

  /** Makes an available Pod fail its readiness probe for a while. */
  fail(pod: FakePod): string {
    pod.state = 'failing';
    pod.stepsLeft = 4;
    return `A Pod of ${pod.version} fails its readiness probe and is no longer available.`;
  }

  /** Computes a ReplicaSet's status from its Pods. */
  computeStatus(set: Stored<ReplicaSet>): NonNullable<ReplicaSet['status']> {
    const availableReplicas = this.podsOf(set, 'available').length;
    return {
      replicas: this.podsOf(set).length,
      readyReplicas: availableReplicas,
      availableReplicas,
      observedGeneration: set.metadata.generation ?? 0,
    };
  }

  private createPods(set: Stored<ReplicaSet>, count: number): string[] {
    const version = versionOf(set);
    for (let i = 0; i < count; i++)
      this.pods.push({
        set: set.metadata.name,
        version,
        state: 'starting',
        stepsLeft: 2 + this.random.intn(2),
      });
    return [`ReplicaSet ${version} creates ${pluralize(count, 'Pod')}.`];
  }

  /** Deletes unavailable Pods first, then the youngest. */
  private deletePods(set: Stored<ReplicaSet>, count: number): string[] {
    const deletionOrder = this.podsOf(set)
      .toReversed()
      .sort((a, b) => Number(a.state === 'available') - Number(b.state === 'available'));
    const deleted = deletionOrder.slice(0, count);
    const availableCount = deleted.filter(({ state }) => state === 'available').length;
    for (const pod of deleted) Object.assign(pod, { state: 'terminating', stepsLeft: 2 });
    return [
      `ReplicaSet ${versionOf(set)} deletes ${pluralize(count, 'Pod')}, ${formatShare(availableCount, count)} available.`,
    ];
  }

  /**
   * Moves a Pod to its next state. Returns the narration as `version|singular verb|plural verb`.
   */
  private transition(pod: FakePod): string | undefined {
    if (pod.state === 'terminating') {
      this.pods.splice(this.pods.indexOf(pod), 1);
      return `${pod.version}|is gone|are gone`;
    }
    if (pod.state === 'available') return undefined;
    if (!this.brokenVersions.has(pod.version)) {
      pod.state = 'available';
      return `${pod.version}|becomes available|become available`;
    }
    if (pod.state === 'failing') return undefined;
    pod.state = 'failing';
    return `${pod.version}|starts and crashes|start and crash`;
  }
}

/** Returns a phrase such as "2 of them", to be followed by "available". */
function formatShare(count: number, total: number): string {
  if (total === 1) return count === 1 ? 'which was' : 'which was not';
  if (count === 0) return 'none of them';
  return count === total ? 'all of them' : `${count} of them`;
}
