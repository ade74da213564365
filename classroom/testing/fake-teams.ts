import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { Adjustment } from '../store/adjustments.ts';
import type { UploadRecord } from '../times/upload-record.ts';

/**
 * An upload, or just its file name. The name says whose it is: `Red.zip` is a team's, `ada-2.zip` a
 * student's, and `ada+ben.zip` is from two students. `key` stands for its content.
 */
export type FakeUpload = string | (Pick<UploadRecord, 'name'> & Partial<UploadRecord>);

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

/** Parses one team, such as `Red: ada ben`. */
export function parseTeam(text: string): Team {
  const students = parseTeams(text);
  return { name: students[0]!.group, members: students.map(({ id }) => id) };
}

/** Gives each upload to those whom it names and their teammates. Returns them by student id. */
export function shareUploads(
  students: readonly FakeStudent[],
  uploads: readonly FakeUpload[],
): Map<string, UploadRecord[]> {
  const shared = new Map(students.map(({ id }): [string, UploadRecord[]] => [id, []]));
  for (const upload of uploads.map(createFakeUpload)) {
    const names = upload.name.split(/[-.]/)[0]!.split('+');
    const owners = students.filter(({ id, group }) => names.includes(id) || names.includes(group));
    for (const { id, group } of students) {
      if (!owners.some((owner) => (group ? owner.group === group : owner.id === id))) continue;
      const own = shared.get(id)!;
      own.push({ ...upload, number: own.length + 1, isOwn: names.includes(id) });
    }
  }
  return shared;
}

/** Creates the teams of a roster in the form that `parseTeams` takes. */
export function createFakeTeams(roster: string, uploads: readonly FakeUpload[] = []): Teams {
  const students = parseTeams(roster);
  return Teams.fromStored(students, shareUploads(students, uploads));
}

/** Creates a student's own points for the exercise in `fakeRules`. */
export function createOwnMark(learner: string, points: number): Adjustment<'overrides'> {
  return { table: 'overrides', learner, exercise: 'etcd/watch', points, reason: '', atMs: 0 };
}

/** Creates each member's copy of the points for a team, such as `Red: ada ben`. */
export function createTeamMark(
  text: string,
  points: number,
  entries: readonly string[],
): Adjustment<'overrides'>[] {
  const team = parseTeam(text);
  return team.members.map((id) => ({ ...createOwnMark(id, points), team, entries }));
}

function createFakeUpload(upload: FakeUpload): UploadRecord {
  const fields = typeof upload === 'string' ? { name: upload } : upload;
  const { name, key = name } = fields;
  return {
    key,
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
