import { type Authorship, createUploadId } from '../../store/authorship.ts';
import type { RosterTeams } from './roster-teams.ts';

/** The students that a change is for, and the team or student that the teacher named. */
export type NamedTeam = Pick<Authorship, 'senders' | 'team' | 'authors'>;

/**
 * Returns the upload without files that carries a team's extension, or its points if it has no work.
 * Its authors then change by the same rules as those of any upload.
 */
export function getEmptyUpload(
  { senders, team, authors }: NamedTeam,
  uploads: readonly Authorship[],
  teams: RosterTeams,
): Authorship {
  const empty = uploads.filter(({ key }) => !key);
  const known = empty.findLast((one) => !one.isDisputed && teams.areSame(one.authors, authors));
  if (known) return known;
  // Two markers who extend one team's deadline then disagree about the same upload.
  const path = authors.toSorted().join();
  const earlierCount = empty.filter((one) => one.path === path).length;
  const isFromRoster = teams.areSame(authors, teams.listAuthors({ senders, team }));
  return {
    id: createUploadId(String(earlierCount), path),
    key: '',
    name: `${senders[0] ?? team} (no files)`,
    path,
    senders,
    team,
    named: [],
    clue: '',
    authors,
    decidedBy: isFromRoster ? 'evidence' : 'answer',
    isDisputed: false,
  };
}
