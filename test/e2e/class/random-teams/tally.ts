/** Counts what the seeds have exercised, so that the test can't pass by doing nothing. */
export class Tally {
  readonly counts = new Map<string, number>();

  count(name: string): void {
    this.counts.set(name, this.get(name) + 1);
  }

  get(name: string): number {
    return this.counts.get(name) ?? 0;
  }
}
