import * as v from 'valibot';

/**
 * The sources of a submission time, most reliable first: the platform, the git commit, the files in
 * the student's archive, and the files in the submissions directory. The last ones get new times
 * whenever someone copies or unpacks them.
 */
export const timeSources = ['platform', 'commit', 'archive', 'files'] as const;

const entries = {
  ms: v.number(),
  source: v.picklist(timeSources),
  /** A description for display: `commit 1cb5461, which changed start/warm-up.ts`. */
  detail: v.optional(v.string()),
  /** The abbreviated id of the commit. */
  commit: v.optional(v.string()),
  /** True if the git history is incomplete, so the work may be older than this commit. */
  isUpperBound: v.optional(v.boolean()),
};

export const SourcedTimeSchema = v.object({
  ...entries,
  /** For loose files, the commit or the `hand-in` that they build on. */
  notBefore: v.optional(v.object(entries)),
});

/** A submission or modification time, with its source. */
export type SourcedTime = Readonly<v.InferOutput<typeof SourcedTimeSchema>>;

/** Archivers that omit a file's time write a date in 1970 or 1980. */
const minValidMs = Date.UTC(1990, 0);

/** Converts the time of a file in an archive. Returns null if the archiver omitted it. */
export function toArchiveTime(ms: number): SourcedTime | null {
  return ms >= minValidMs ? { ms, source: 'archive' } : null;
}

/** Returns the latest time from the most reliable source, or null if there is none. */
export function chooseTime(times: readonly (SourcedTime | null)[]): SourcedTime | null {
  const known = times.filter((time) => time !== null);
  const best = timeSources.find((source) => known.some((time) => time.source === source));
  const ms = known.filter(({ source }) => source === best).map((time) => time.ms);
  return best === undefined ? null : { ms: Math.max(...ms), source: best };
}
