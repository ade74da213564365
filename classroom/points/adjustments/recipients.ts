// Decides who a change goes to, for commands, the marking page and early requests alike.

import { getEmptyUpload } from '../../authors/authorship/empty-upload.ts';
import { RosterTeams } from '../../authors/authorship/roster-teams.ts';
import { listMembers, resolveLearnerOrTeam } from '../../authors/matching/resolve-learner.ts';
import type { Authorship } from '../../store/authorship.ts';
import { createNameLookup } from '../../store/known-names.ts';
import type { UploadRecord } from '../../uploads/times/upload-record.ts';
import { getCell } from '../gradebook/get-cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
import { resolveExercise } from './find-learner-row.ts';

/** Whom a change is for. */
export interface Recipients {
  /** Never empty. A student who was named comes first. */
  readonly rows: readonly GradebookRow[];
  /** Their teammates who don't get the change, or who keep their own value in spite of it. */
  readonly others: readonly GradebookRow[];
  /** The upload whose authors get the change. Null if it's a student's own. */
  readonly upload: Authorship | null;
}

/** What a change is about, which decides the upload that carries it. */
export interface ChangeScope {
  readonly wholeTeam?: boolean | undefined;
  readonly exercise?: string | undefined;
  /** An extension is granted to people, whatever they have handed in. */
  readonly isExtension?: boolean;
}

/**
 * Finds the student that a teacher names, or with `wholeTeam` or a team's name, everyone who shares
 * their work. Throws ClassInputError.
 */
export async function findRecipients(
  course: OpenedClass,
  name: string,
  scope: ChangeScope = {},
): Promise<Recipients> {
  const { rows } = await course.gradebook();
  const getNames = createNameLookup(await course.store.data.facts.get('names'));
  const namesOf = ({ learner }: GradebookRow) => ({ ...getNames(learner), ...learner });
  const { learner: row, isTeam } = resolveLearnerOrTeam(
    rows,
    namesOf,
    name,
    scope.wholeTeam ?? false,
  );
  const isTeamName = isTeam && listMembers(rows, namesOf, name).length > 0;
  const exercise = scope.exercise && resolveExercise(course, scope.exercise);
  return listRecipients(
    course,
    { rows, row },
    { ...scope, exercise, wholeTeam: isTeam, isTeamName },
  );
}

/** Like `findRecipients`, for a student whose row among the class's `rows` is known. */
export async function listRecipients(
  course: OpenedClass,
  { rows, row }: { readonly rows: readonly GradebookRow[]; readonly row: GradebookRow },
  scope: ChangeScope & { readonly isTeamName?: boolean },
): Promise<Recipients> {
  const teams = RosterTeams.fromLearners(rows.map(({ learner }) => learner));
  const upload = await chooseUpload(course, row, teams, scope);
  const authors = rows.filter(({ learner }) => upload.authors.includes(learner.id));
  const teammates = authors.filter((one) => one !== row);
  const isShared = teammates.length > 0 || row.learner.group !== '' || upload.isDisputed;
  return scope.wholeTeam && isShared
    ? { rows: [row, ...teammates], others: [], upload }
    : { rows: [row], others: teammates, upload: null };
}

/** A student stands for the authors of the work that counts, and a team's name for all its members. */
async function chooseUpload(
  { store: { data } }: OpenedClass,
  row: GradebookRow,
  teams: RosterTeams,
  { exercise, isExtension, isTeamName }: ChangeScope & { readonly isTeamName?: boolean },
): Promise<Authorship> {
  const { id, group } = row.learner;
  const all = await data.facts.get('authors');
  const attempts = (await data.facts.get('uploads')).find((one) => one.id === id)?.uploads ?? [];
  const findRecord = (attempt?: UploadRecord) => all.find((one) => one.id === attempt?.id);
  const written = all.filter(({ key, authors }) => key && authors.includes(id));
  const latest = findRecord(attempts.at(-1)) ?? written.at(-1);
  const number = exercise && getCell(row, exercise).attempt;
  const counted = number
    ? (findRecord(attempts.find((one) => one.number === number)) ?? latest)
    : undefined;
  const team = group ? teams.listTeammates(id) : (latest?.authors ?? [id]);
  const members = (isTeamName ? undefined : counted?.authors) ?? team;
  const isByAll = (upload?: Authorship): boolean =>
    members.every((one) => upload?.authors.includes(one));
  const work = isExtension ? undefined : [counted, latest, ...written.toReversed()].find(isByAll);
  return (
    work ??
    getEmptyUpload({ senders: isTeamName ? [] : [id], team: group, authors: members }, all, teams)
  );
}
