import type { Random, ReplicaSet, Stored } from 'course/kit';
import { plural, t } from '#simulation';
import { sizeOf, versionOf } from './part.ts';

/** A simulated Pod. `stepsLeft` counts down to its next state change. */
interface FakePod {
  /** The name of its ReplicaSet. */
  readonly set: string;
  readonly version: string;
  state: 'starting' | 'available' | 'crashing' | 'unready' | 'terminating';
  stepsLeft: number;
}

type Transition = 'gone' | 'available' | 'crashed';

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
    const events = [...this.pods].flatMap((pod) => {
      pod.stepsLeft -= 1;
      const transition = pod.stepsLeft <= 0 && this.transition(pod);
      return transition ? [{ transition, version: pod.version }] : [];
    });
    const sentences = events.map(({ transition, version }) => {
      const alike = events.filter(
        (each) => each.transition === transition && each.version === version,
      );
      return describeTransition(transition, version, alike.length);
    });
    return [...new Set(sentences)];
  }

  /** Makes an available Pod fail its readiness probe for a while. */
  fail(pod: FakePod): string {
    pod.state = 'unready';
    pod.stepsLeft = 4;
    return t('A Pod of {version} fails its readiness probe and is no longer available.', {
      version: pod.version,
    });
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
    return [
      plural(
        'ReplicaSet {version} creates {count} Pod.',
        'ReplicaSet {version} creates {count} Pods.',
        count,
        { version },
      ),
    ];
  }

  /** Deletes unavailable Pods first, then the youngest. */
  private deletePods(set: Stored<ReplicaSet>, count: number): string[] {
    const deletionOrder = this.podsOf(set)
      .toReversed()
      .sort((a, b) => Number(a.state === 'available') - Number(b.state === 'available'));
    const deleted = deletionOrder.slice(0, count);
    const availableCount = deleted.filter(({ state }) => state === 'available').length;
    for (const pod of deleted) Object.assign(pod, { state: 'terminating', stepsLeft: 2 });
    return [describeDeletion(versionOf(set), count, availableCount)];
  }

  /** Moves a Pod to its next state, and returns what happened to it. */
  private transition(pod: FakePod): Transition | undefined {
    if (pod.state === 'terminating') {
      this.pods.splice(this.pods.indexOf(pod), 1);
      return 'gone';
    }
    if (pod.state === 'available') return undefined;
    if (!this.brokenVersions.has(pod.version)) {
      pod.state = 'available';
      return 'available';
    }
    if (pod.state === 'crashing') return undefined;
    pod.state = 'crashing';
    return 'crashed';
  }
}

function describeTransition(transition: Transition, version: string, count: number): string {
  if (transition === 'gone')
    return plural(
      '{count} Pod of {version} is gone.',
      '{count} Pods of {version} are gone.',
      count,
      { version },
    );
  return transition === 'available'
    ? plural(
        '{count} Pod of {version} becomes available.',
        '{count} Pods of {version} become available.',
        count,
        { version },
      )
    : plural(
        '{count} Pod of {version} starts and crashes.',
        '{count} Pods of {version} start and crash.',
        count,
        { version },
      );
}

function describeDeletion(version: string, count: number, available: number): string {
  const values = { version, count, available };
  if (available === 0)
    return plural(
      'ReplicaSet {version} deletes {count} Pod, which was not available.',
      'ReplicaSet {version} deletes {count} Pods, none of them available.',
      count,
      values,
    );
  if (available === count)
    return plural(
      'ReplicaSet {version} deletes {count} Pod, which was available.',
      'ReplicaSet {version} deletes {count} Pods, all of them available.',
      count,
      values,
    );
  return t('ReplicaSet {version} deletes {count} Pods, {available} of them available.', values);
}
