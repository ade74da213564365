import type { LeaseSpec } from 'course/kit';
import { pluralize } from '#simulation';
import { SmallCluster } from '#small-cluster';
import { Cloud } from './cloud.ts';

export const secondsPerStep = 2;

/** One copy of the replicas' surroundings: an apiserver, the volumes and the cloud. */
export class DiskCluster extends SmallCluster {
  readonly cloud = new Cloud();
  /** The number of steps so far. Each adds one volume. */
  steps = 0;
  #events: { readonly text: string; readonly isRoutine: boolean }[] = [];

  constructor(readonly title: string) {
    super();
  }

  get lease(): LeaseSpec | undefined {
    return this.server.list('leases').items[0]?.spec;
  }

  /** The volumes that have no disk. */
  get missing(): number[] {
    const volumes = Array.from({ length: this.steps }, (_, i) => i + 1);
    return volumes.filter((volume) => !this.cloud.disks.has(volume));
  }

  advance(): void {
    this.steps++;
    this.clock.advance(secondsPerStep * 1000);
  }

  report(text: string, { isRoutine = false } = {}): void {
    this.#events.push({ text, isRoutine });
  }

  /** Describes and forgets the events so far. A summary replaces routine events with totals. */
  narrate({ isSummary = false } = {}): string[] {
    const events = this.#events.splice(0).filter(({ isRoutine }) => !(isSummary && isRoutine));
    const texts = events.map(({ text }) => text);
    const { disks, duplicates } = this.cloud;
    if (isSummary)
      texts.push(
        `The cloud has ${pluralize(disks.size, 'disk')} and ${pluralize(duplicates, 'duplicate')}.`,
      );
    return texts.length > 0 ? [`${this.title}: ${texts.join(' ')}`] : [];
  }
}
