/**
 * The sources of a submission time, most reliable first: the platform, the git commit, the files in
 * the student's archive, and the files in the submissions directory. The last ones get new times
 * whenever someone copies or unpacks them.
 */
const sources = ['platform', 'commit', 'archive', 'files'] as const;
export type TimeSource = (typeof sources)[number];

/** A submission or modification time, with its source. */
export interface SourcedTime {
  readonly ms: number;
  readonly source: TimeSource;
  /**
   * A more specific description of the source: `commit 1cb5461, which changed start/warm-up.ts`.
   */
  readonly detail?: string;
  /** True if the git history is incomplete, so the work may be older than this commit. */
  readonly isUpperBound?: boolean;
  /** For uncommitted changes, the commit that they were made on top of. */
  readonly notBefore?: SourcedTime;
}

/** Archivers that omit a file's time write a date in 1970 or 1980. */
const minValidMs = Date.UTC(1990, 0);

/**
 * Returns the later of two file times in epoch ms, ignoring placeholder dates. Returns null if
 * neither is valid.
 */
export function getLaterMs(currentMs: number | null, candidateMs: number): number | null {
  return candidateMs < minValidMs ? currentMs : Math.max(currentMs ?? candidateMs, candidateMs);
}

/** Converts the time of a file in an archive. Returns null if the archiver omitted it. */
export function toArchiveTime(ms: number): SourcedTime | null {
  return ms < minValidMs ? null : { ms, source: 'archive' };
}

/** Returns the latest time from the most reliable source, or null if there is none. */
export function chooseTime(times: readonly (SourcedTime | null)[]): SourcedTime | null {
  const known = times.filter((time) => time !== null);
  const best = sources.find((source) => known.some((time) => time.source === source));
  const ms = known.filter(({ source }) => source === best).map((time) => time.ms);
  return best === undefined ? null : { ms: Math.max(...ms), source: best };
}
