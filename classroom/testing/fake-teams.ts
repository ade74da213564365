import { RosterTeams } from '../authors/authorship/roster-teams.ts';
import type { RosterLearner } from '../inputs/assignment/roster-learner.ts';
import type { UploadRecord } from '../uploads/times/upload-record.ts';

/**
 * An upload, or just its file name. The name says whose it is: `Red.zip` is a team's, `ada-2.zip` a
 * student's, and `ada+ben.zip` is from two students.
 */
export type FakeUpload = string | FakeFile;

export interface FakeFile {
  readonly name: string;
  /** Stands for its content. It's the name by default. */
  readonly key?: string;
  /** Stands for the graded file, if another upload has the same one. It's the key by default. */
  readonly code?: string;
  /** What it earns out of 10. The default is 0. */
  readonly points?: number;
  readonly daysLate?: number;
  /** The names that were given to `hand-in`. */
  readonly signed?: string;
}

interface FakeStudent {
  readonly id: string;
  readonly group: string;
}

/** Parses a roster such as `Red: ada ben, Blue: cy, dee`, in which Dee has no team. */
export function parseTeams(roster: string): FakeStudent[] {
  return roster.split(', ').flatMap((team) => {
    const [members, group = ''] = team.split(': ').reverse();
    return members!.split(' ').map((id) => ({ id, group }));
  });
}

/** Like `parseTeams`, with all the fields of a roster's rows. */
export function createFakeRoster(roster: string): RosterLearner[] {
  return parseTeams(roster).map(({ id, group }) => {
    return { id, name: id, email: '', group, extension: null, submittedMs: null, entry: id };
  });
}

/** Creates the teams of a roster in the form that `parseTeams` takes. */
export function createFakeTeams(roster: string): RosterTeams {
  return new RosterTeams(parseTeams(roster));
}

/** Creates the record of one of a student's attempts. Its id and key are its name by default. */
export function createFakeAttempt(name: string, fields: Partial<UploadRecord> = {}): UploadRecord {
  const { key = name } = fields;
  return {
    id: name,
    key,
    name,
    number: 1,
    kind: 'zip',
    path: `/in/${name}`,
    relativePath: name,
    upload: '',
    tree: key,
    files: [],
    evidence: {},
    orderingTime: null,
    ...fields,
  };
}
