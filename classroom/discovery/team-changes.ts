// Every member's history has the whole team's uploads. When teams change, the uploads that are no
// longer in the download have to follow whoever handed them in, as the current ones do.
import { groupBy } from '../../platform/index.ts';
import { joinTeamName } from '../assignment/team-names.ts';
import { areRosterTeammates } from '../teams/teams.ts';
import type { UploadRecord } from '../times/upload-record.ts';
import type { LearnerSubmissions } from './class-submissions.ts';
import { findFormerTeam, listSuccessors } from './former-owners.ts';
import { createDocumentOwnerFinder } from './likely-owners.ts';

/** Lists the stored uploads that belong to a student's present team, oldest first. */
export function listTeamUploads(
  learner: LearnerSubmissions,
  learners: readonly LearnerSubmissions[],
): readonly UploadRecord[] {
  if (!learners.some(hasMoved)) return learner.history?.uploads ?? [];
  const team = learners.filter(({ person }) => areRosterTeammates(person, learner.person));
  const uploads = learners
    .flatMap((one) =>
      (one.history?.uploads ?? []).filter(({ formerTeam }) => formerTeam || team.includes(one)),
    )
    .filter((upload) => listAuthors(upload, learners).some((one) => team.includes(one)));
  const distinct = [...groupBy(uploads, identify).values()].map(([first]) => first!);
  const getSeenMs = ({ evidence }: UploadRecord) => evidence.downloadedMs ?? 0;
  return team.some(hasMoved) ? distinct.sort((a, b) => getSeenMs(a) - getSeenMs(b)) : distinct;
}

/** Says whose an upload is. Older releases didn't record its uploader, so other clues stand in. */
function listAuthors(
  upload: UploadRecord,
  learners: readonly LearnerSubmissions[],
): LearnerSubmissions[] {
  const findRecord = ({ history }: LearnerSubmissions) =>
    history?.uploads.find((one) => one.key === upload.key && one.name === upload.name);
  const sharers = learners.filter(findRecord);
  if (!sharers.some(hasMoved) && !upload.formerTeam) return sharers;
  const findNamed = createDocumentOwnerFinder(sharers.map((one) => ({ ...one, submissions: [] })));
  const named = findNamed(upload.name, false);
  const people = learners.map(({ person }) => person);
  const histories = sharers.map(({ history }) => history!);
  const formerTeam =
    upload.formerTeam && findFormerTeam(histories, ({ key }) => key === upload.key);
  const successors = formerTeam ? listSuccessors(formerTeam, people) : [];
  const hasAuthor =
    named.length > 0 || sharers.filter((one) => findRecord(one)?.isOwn).length === 1;
  if (!hasAuthor && successors.length > 0)
    return learners.filter(({ person }) => successors.includes(person));
  const clues: ((one: LearnerSubmissions) => boolean)[] = [
    (one) => Boolean(findRecord(one)?.isOwn),
    (one) => named.some(({ person }) => person === one.person),
    (one) => !hasMoved(one) && joinTeamName(upload.name).includes(joinTeamName(one.person.group)),
    // An entry that's named after a team counts as every member's own.
    ({ ownSubmissions = [] }) =>
      ownSubmissions.some(
        (own) => learners.filter((one) => one.ownSubmissions?.includes(own)).length === 1,
      ),
    (one) => !hasMoved(one),
  ];
  return clues.reduce((rest, fits) => (rest.some(fits) ? rest.filter(fits) : rest), sharers);
}

function identify({ key, name, upload }: UploadRecord): string {
  return [key, name, upload].join('\n');
}

/** A student who is new to the class had no team. */
function hasMoved({ person, history }: LearnerSubmissions): boolean {
  return (history?.group ?? '') !== person.group;
}
