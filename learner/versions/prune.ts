import { getVersionId, type Log, type Named, type VersionEntry } from './log.ts';

/** The limits for an exercise's drafts: the versions that never passed and were never replaced. */
const maxDrafts = 20;
const maxDraftBytes = 1024 * 1024;

/** An editor with autosave saves a few more characters every second or so. */
const typingPauseMs = 30_000;
const maxTypedBytes = 120;

type Entry = Named<VersionEntry>;

/**
 * Lists the objects that an exercise's log can do without: old drafts, fragments, and entries that
 * add nothing to what is known about their version. The draft with the most points is kept too.
 */
export function listPrunable(log: Log<VersionEntry>): string[] {
  const entries = log.read();
  const versions = [
    ...Map.groupBy(entries.toReversed(), ({ files }) => getVersionId(files)).values(),
  ];
  const fragments = versions.filter(
    (version, index) =>
      isFragment(version, versions[index - 1]) && !isBestSoFar(version, versions.slice(index + 1)),
  );
  const drafts = versions.filter((one) => one.every(isDraft) && !fragments.includes(one));
  const expired = [...fragments, ...selectExpired(drafts)];
  const kept = versions.filter((version) => !expired.includes(version)).flatMap(selectTelling);
  const dropped = entries.filter((entry) => !kept.includes(entry));
  const used = new Set(kept.flatMap(({ files }) => Object.values(files)));
  const unused = dropped
    .flatMap(({ files }) => Object.values(files))
    .filter((hash) => !used.has(hash));
  return [...dropped.map(({ name }) => name), ...unused];
}

/** Returns whether a draft was only a moment in typing the next one, which is at least as good. */
function isFragment(draft: readonly Entry[], next: readonly Entry[] | undefined): boolean {
  if (!next || !draft.every((entry) => entry.onSave && isDraft(entry))) return false;
  const before = draft[0]!;
  const after = next[0]!;
  return (
    after.at - before.at < typingPauseMs &&
    Math.abs(after.bytes - before.bytes) <= maxTypedBytes &&
    (before.score?.points ?? 0) <= (after.score?.points ?? 0)
  );
}

/** The first version to earn its points marks a finished step, and so the start of the next. */
function isBestSoFar(version: readonly Entry[], older: readonly (readonly Entry[])[]): boolean {
  const getPoints = (entries: readonly Entry[]) => entries[0]!.score?.points ?? 0;
  return getPoints(version) > Math.max(0, ...older.map(getPoints));
}

function isDraft({ event, score }: Entry): boolean {
  return event !== 'replaced' && !score?.passed;
}

/** Takes drafts and their entries, both newest first. */
function selectExpired(drafts: readonly Entry[][]): Entry[][] {
  const getPoints = (draft: readonly Entry[]): number =>
    Math.max(...draft.map(({ score }) => score?.points ?? 0));
  const mostPoints = Math.max(...drafts.map(getPoints));
  const best = drafts.find((draft) => getPoints(draft) === mostPoints);
  let total = 0;
  return drafts.filter((draft, index) => {
    // The newest isn't counted, so that one huge accident can't evict all the others.
    if (index === 0 || draft === best) return false;
    const { bytes } = draft[0]!;
    if (index >= maxDrafts || total + bytes > maxDraftBytes) return true;
    total += bytes;
    return false;
  });
}

/** Takes a version's entries, newest first, and returns the oldest and the newest of each kind. */
function selectTelling(entries: readonly Entry[]): Entry[] {
  const kinds = Map.groupBy(entries, ({ event, score }) => `${event} ${score?.passed}`);
  return [entries.at(-1)!, ...[...kinds.values()].map((group) => group[0]!)];
}
