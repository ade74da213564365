/** A system outside the cluster. It knows nothing about the Lease, but it can check tokens. */
export class Cloud {
  isFenced = false;
  duplicates = 0;
  highestToken = 0;
  /** The numbers of the volumes that have a disk. */
  readonly disks = new Set<number>();

  /**
   * Checks a request's fencing token. Reads carry one too, or a former leader could still write
   * between its successor's first read and first write.
   */
  admit(token: number): boolean {
    this.highestToken = Math.max(this.highestToken, token);
    return !this.isFenced || token === this.highestToken;
  }

  /** Creates a disk for each volume. Returns whether any of them already had one. */
  create(volumes: readonly number[]): boolean {
    const duplicates = volumes.filter((volume) => this.disks.has(volume)).length;
    this.duplicates += duplicates;
    for (const volume of volumes) this.disks.add(volume);
    return duplicates > 0;
  }
}
