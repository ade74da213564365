import { UsageError } from '../../../platform/index.ts';
import { msg, t } from '../../../text/messages.ts';

/**
 * What one archive may contain, so that a crafted one can't exhaust the disk or the memory. The
 * largest public images, for machine learning, stay below half of each limit.
 */
export const archiveLimits = {
  /** The uncompressed size of the archive, and of all its layers together. */
  bytes: 100e9,
  /** The files, directories and links in all layers together. */
  entries: 1_000_000,
  /** The combined length of their paths and link targets. */
  pathBytes: 200e6,
  /** The layers of all its images. Docker allows 125 in one image. */
  layers: 1000,
  /** The files in the archive itself, and the manifests that they refer to. */
  members: 10_000,
  /** The combined size of the manifests and configurations. */
  jsonBytes: 50e6,
};

export type ArchiveLimits = typeof archiveLimits;

const messages: Record<keyof ArchiveLimits, string> = {
  bytes: msg('The archive unpacks to more than {limit} bytes.'),
  entries: msg('The layers in the archive have more than {limit} files.'),
  pathBytes: msg('The file names in the archive add up to more than {limit} bytes.'),
  layers: msg('The archive has more than {limit} layers.'),
  members: msg('The archive has more than {limit} parts.'),
  jsonBytes: msg('The manifests in the archive add up to more than {limit} bytes.'),
};

/** Counts what an archive has used so far. */
export class Budget {
  readonly #limits: ArchiveLimits;
  readonly #left: ArchiveLimits;

  constructor(limits: ArchiveLimits = archiveLimits) {
    this.#limits = limits;
    this.#left = { ...limits };
  }

  /** Throws UsageError if this exceeds the limit. */
  spend(kind: keyof ArchiveLimits, amount = 1): void {
    this.#left[kind] -= amount;
    if (this.#left[kind] >= 0) return;
    throw new UsageError(
      t(messages[kind], { limit: this.#limits[kind].toLocaleString('en') }),
      t("That's the most that the cluster loads. Use a smaller image."),
    );
  }
}
