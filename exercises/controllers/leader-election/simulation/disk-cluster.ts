import type { LeaseSpec } from 'course/kit';
import { joinSentences, plural, t } from '#simulation';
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
    if (isSummary)
      texts.push(t('The cloud has {disks} and {duplicates}.', formatTotals(this.cloud)));
    if (texts.length === 0) return [];
    return [t('election::{title}: {events}', { title: this.title, events: joinSentences(texts) })];
  }
}

/** Formats the number of disks in the cloud, and the number that were created again. */
export function formatTotals({ disks, duplicates }: Cloud): { disks: string; duplicates: string } {
  return {
    disks: plural('cloud::{count} disk', 'cloud::{count} disks', disks.size),
    duplicates: plural('cloud::{count} duplicate', 'cloud::{count} duplicates', duplicates),
  };
}
