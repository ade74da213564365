// Rewrites a table of points, comments or extensions, so that today's rules give every student what
// 0.12.0's did. Each team's change becomes one row on an upload.
import type { Adjustment, TeamTable } from '../adjustments.ts';
import { type Authorship, createUploadId } from '../authorship.ts';
import { getChangeSubject } from '../current-changes.ts';
import { hashRow } from '../hash-row.ts';
import {
  type FormerClass,
  type FormerRow,
  identifyChange,
  isHeld,
  listRivals,
  listStanding,
  type Share,
  shareRows,
} from './former-changes.ts';
import type { FormerTeam } from './former-teams.ts';
import { type ConvertedRow, isRemoval, keepStanding } from './keep-standing.ts';

type Change = Adjustment<TeamTable>;

/** A class's uploads. `convertChanges` adds the empty ones that it needs to `records`. */
export interface Uploads {
  readonly records: Authorship[];
  /** The records of each entry, oldest first. */
  readonly byEntry: ReadonlyMap<string, readonly Authorship[]>;
}

/** An empty upload, before it has an id. */
type EmptyUpload = Omit<Authorship, 'id' | 'key' | 'path'>;

/** Returns the table's new rows, oldest first, and the uploads whose points are each row's rivals. */
export function convertChanges(
  stored: readonly FormerRow[],
  former: FormerClass,
  uploads: Uploads,
): (ConvertedRow & { readonly rivals: readonly string[] })[] {
  const shares = shareRows(stored, former);
  const standing = listStanding(shares).filter(({ learner }) => former.teams.has(learner));
  const placed = new ChangePlacer(former, uploads, standing).placeAll(shares);
  const rows = keepStanding(placed, standing, uploads.records, former.teams);
  const uploadIds = new Map(
    placed.flatMap(({ change, shares }) => shares.map((one) => [one, change.uploadId] as const)),
  );
  const rivals = Map.groupBy(listRivals(standing), ([one]) => hashRow(one.change));
  return rows.map((row) => ({
    ...row,
    rivals: rivals.get(hashRow(row.change))?.flatMap(([, one]) => uploadIds.get(one) ?? []) ?? [],
  }));
}

interface PlacedRow extends ConvertedRow {
  /** What it stands for. */
  readonly shares: readonly Share[];
}

/** Finds the upload that carries each team's change. */
class ChangePlacer {
  readonly #standing: ReadonlySet<Share>;
  /** The uploads and subjects whose row still counts for someone, so that no later one may hide it. */
  readonly #taken = new Set<string>();

  constructor(
    private readonly former: FormerClass,
    private readonly uploads: Uploads,
    standing: readonly Share[],
  ) {
    this.#standing = new Set(standing);
  }

  placeAll(shares: readonly Share[]): PlacedRow[] {
    const changes = Map.groupBy(shares, (one) => (one.team ? hashRow(one.change) : one));
    return [...changes.values()].flatMap((copies) => {
      const held = copies.filter((one) => one.team && isHeld(one));
      const unknown = copies.filter(
        (one) => one.status === 'unknown' && this.#standing.has(one) && !isRemoval(one.change),
      );
      const rows = [
        ...[...Map.groupBy(held, identifyChange).values()].flatMap((same) =>
          this.#place(same, copies),
        ),
        ...unknown.map((one) => this.#toRow([one], this.#getEmpty(one, this.#describeDoubt(one)))),
      ];
      // A change that no team has any more stays in its students' history, and is then undone.
      return rows.length > 0
        ? rows
        : copies.map((one) => ({ change: one.change, index: one.index, shares: [one] }));
    });
  }

  #place(held: readonly Share[], copies: readonly Share[]): PlacedRow[] {
    const { teams } = this.former;
    const work = this.#findWork(held[0]!);
    if (work) return [this.#toRow(held, work)];
    const dropouts = copies.map(({ learner }) => learner).filter((id) => !teams.has(id));
    const getTeam = ({ learner }: Share): FormerTeam =>
      teams.get(learner) ?? { name: '', members: [learner] };
    return [...Map.groupBy(held, (one) => getTeam(one).members[0]).values()].map((same) => {
      const upload = describeTeam(getTeam(same[0]!), dropouts);
      return this.#toRow(same, this.#getEmpty(same[0]!, upload));
    });
  }

  /** An extension is granted to people, whatever they have handed in. */
  #findWork({ change, followed: [entry] }: Share): Authorship | undefined {
    if (change.table === 'extensions') return undefined;
    const holders = this.former.teams.listHolders(entry!);
    const candidates = (this.uploads.byEntry.get(entry!) ?? []).filter(
      (one) => holders.every((id) => one.authors.includes(id)) && this.#isFree(one, change),
    );
    const marked = change.table === 'overrides' ? change.upload?.key : undefined;
    return candidates.find(({ key }) => key === marked) ?? candidates.at(-1);
  }

  /** Nothing says whether a change still applies to someone who left, so the teacher is asked. */
  #describeDoubt({ learner, team, change }: Share): EmptyUpload {
    return {
      name: `${learner} (former team)`,
      senders: [],
      team: '',
      named: [learner],
      clue: `they have left ${team!.name ? `"${team!.name}"` : 'that team'}, so set it to \`none\` if it no longer applies`,
      authors: [learner],
      decidedBy: 'evidence',
      isDisputed: change.table !== 'extensions' || Boolean(this.former.rules.late),
    };
  }

  /** Its id is the one that `getEmptyUpload` would give it. */
  #getEmpty({ change }: Share, upload: EmptyUpload): Authorship {
    const { records } = this.uploads;
    const path = upload.authors.toSorted().join();
    const earlier = records.filter((one) => !one.key && one.path === path);
    const known = earlier.find(
      (one) =>
        one.name === upload.name &&
        one.isDisputed === upload.isDisputed &&
        this.#isFree(one, change),
    );
    if (known) return known;
    records.push({ ...upload, id: createUploadId(String(earlier.length), path), key: '', path });
    return records.at(-1)!;
  }

  #isFree({ id }: Authorship, change: Change): boolean {
    return !this.#taken.has(id + getChangeSubject(change));
  }

  #toRow(shares: readonly Share[], { id }: Authorship): PlacedRow {
    const { change, index } = shares[0]!;
    if (!isRemoval(change) && shares.some((one) => this.#standing.has(one)))
      this.#taken.add(id + getChangeSubject(change));
    return { change: { ...change, learner: '', uploadId: id }, index, shares };
  }
}

function describeTeam({ name, members }: FormerTeam, dropouts: readonly string[]): EmptyUpload {
  return {
    name: `${name || members[0]} (no files)`,
    senders: name ? [] : members.slice(0, 1),
    team: name,
    named: [],
    clue: '',
    authors: [...members, ...dropouts],
    decidedBy: name || members.length === 1 ? 'evidence' : 'answer',
    isDisputed: false,
  };
}
