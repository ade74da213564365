/**
 * What can tell when something was handed in, the best first: the platform that took it, the commit, the files that the learner
 * packed, and the files in the class's folder. Those carry the day of a copy or of unpacking as soon as somebody copies them.
 */
const sources = ['platform', 'commit', 'archive', 'files'] as const;
export type TimeSource = (typeof sources)[number];

/** When something was handed in, and how that is known. */
export interface HandInTime {
  readonly ms: number;
  readonly source: TimeSource;
  /** The source in words, where more is known than its kind: `commit 1cb5461, which changed start/warm-up.ts`. */
  readonly detail?: string;
  /** The git history is incomplete, so the work may be older than this commit. */
  readonly isUpperBound?: boolean;
  /** For uncommitted changes: the commit on top of which they were made. */
  readonly notBefore?: HandInTime;
}

/** Programs that leave out the time of a file write one of 1970 or 1980. */
const noTimeBefore = Date.UTC(1990, 0);

/** The later of two times of files, ms; null where neither has one. */
export function laterOf(one: number | null, other: number): number | null {
  return other < noTimeBefore ? one : Math.max(one ?? other, other);
}

/** The time of a file in an archive; null where the program left it out. */
export function packedTime(ms: number): HandInTime | null {
  return ms < noTimeBefore ? null : { ms, source: 'archive' };
}

/** The latest time of the best source; null where nothing tells one. */
export function chooseTime(times: readonly (HandInTime | null)[]): HandInTime | null {
  const known = times.filter((time) => time !== null);
  const best = sources.find((source) => known.some((time) => time.source === source));
  const ms = known.filter(({ source }) => source === best).map((time) => time.ms);
  return best === undefined ? null : { ms: Math.max(...ms), source: best };
}
