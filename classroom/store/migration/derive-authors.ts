// Releases up to 0.12.0 had no record of authors. An upload's authors are taken to be the students
// who have it. The evidence isn't read again, because it might change a grade.
import { basename } from 'node:path';
import { joinTeamName } from '../../inputs/assignment/team-names.ts';
import type { UploadRecord } from '../../uploads/times/upload-record.ts';
import { type Authorship, createUploadId, getUploadPath } from '../authorship.ts';
import type { ClassSetup } from '../class-setup.ts';
import type { Fact } from '../fact-schemas.ts';
import type { StoredLearner } from '../parse-rows.ts';
import type { StoredQuestion } from '../questions.ts';

/** One upload in one student's history. */
export interface Possession
  extends Pick<UploadRecord, 'id' | 'key' | 'name' | 'relativePath' | 'upload' | 'origin'> {
  readonly learner: string;
  /** Only 0.12.0 recorded this. It's also true for each member if the entry names their team. */
  readonly isOwn?: boolean | undefined;
}

/** What a class says about authors, apart from its students and their uploads. */
export interface AuthorFacts {
  readonly authors: readonly Authorship[];
  readonly groups: Fact<'groups'>;
  readonly questions: Fact<'questions'>;
}

/** The subjects of the question about partners. This is what those releases wrote, so it never changes. */
const partnerSubject = /^names in hand-ins$|: names$/;

/** Derives uploads for the releases that only recorded each student's last entry. */
export function listUnrecorded(learners: readonly StoredLearner[]): Possession[] {
  const submitted = learners.filter(({ entry, tree }) => entry !== null && tree !== null);
  const namesakes = Map.groupBy(submitted, ({ entry }) => basename(entry!));
  return submitted.map(({ id: learner, entry, tree }) => {
    const name = basename(entry!);
    const isUnique = namesakes.get(name)!.every((one) => one.entry === entry);
    const relativePath = isUnique ? name : entry!;
    const id = createUploadId(tree!, relativePath);
    return { learner, id, key: tree!, name, relativePath, upload: '' };
  });
}

/** Returns a record for each upload, and the answers and questions as they're stored today. */
export function deriveAuthors(
  possessions: readonly Possession[],
  learners: readonly StoredLearner[],
  setup: ClassSetup | null,
  { groups, questions }: Omit<AuthorFacts, 'authors'>,
): AuthorFacts {
  const teams = new Map(learners.map(({ id, group }) => [id, group]));
  const answers = Object.entries(setup?.answers ?? {});
  const linking = answers.filter(([, answer]) =>
    [answer].flat().some((one) => /^(?:team|partner)\b/.test(one)),
  );
  const hasPartners = linking.some(([subject]) => partnerSubject.test(subject));
  const uploads = possessions
    .filter(({ origin }) => origin !== 'commit')
    .toSorted((a, b) => Number(a.origin === 'added') - Number(b.origin === 'added'));
  const records = [...Map.groupBy(uploads, ({ id }) => id).values()].map((same) =>
    toRecord(same, teams, hasPartners),
  );
  // Teams from a column's answer or from folders need no `--groups`, and the groups may be sections.
  const hasTeamColumn = linking.some(([subject]) => !partnerSubject.test(subject));
  const isByGroup = (upload: Authorship): boolean =>
    !groups && upload.team !== '' && upload.authors.length > 1 && !isFolderTeam(upload, setup);
  const isAsked = questions?.some(
    ({ about, remedy }) => about === 'groups' && remedy.includes('--groups teams'),
  );
  const usesGroups = !isAsked && !hasTeamColumn && records.some(isByGroup);
  const authors = records.map((one) => (isAsked && isByGroup(one) ? reopen(one, teams) : one));
  return {
    groups: usesGroups ? 'teams' : groups,
    ...disputePartners({ authors, questions }, learners, teams),
  };
}

function toRecord(
  same: readonly Possession[],
  teams: ReadonlyMap<string, string>,
  hasPartners: boolean,
): Authorship {
  const first = same[0]!;
  const { id, key, name, origin } = first;
  const authors = [...new Set(same.map(({ learner }) => learner))];
  const owners = [...new Set(same.flatMap(({ learner, isOwn }) => (isOwn ? learner : [])))];
  const present = authors.filter((one) => teams.has(one));
  const team = [...owners, ...present].map((one) => teams.get(one)).find(Boolean) ?? '';
  const isOneTeam = team !== '' && present.every((one) => teams.get(one) === team);
  const isOwnedByAll = present.every((one) => owners.includes(one));
  const isNamedAfterTeam =
    isOneTeam &&
    isOwnedByAll &&
    (owners.length > 1 || joinTeamName(name).includes(joinTeamName(team)));
  const isByPartners = hasPartners && authors.length > 1 && !isOneTeam && !isOwnedByAll;
  const record = {
    id,
    key,
    name,
    path: getUploadPath(first),
    senders: isNamedAfterTeam ? [] : owners,
    team,
    named: null,
    clue: '',
    authors,
    decidedBy: isByPartners ? 'answer' : 'evidence',
    isDisputed: false,
  } as const;
  // Added work is filed under its student.
  const student = authors.find((one) => first.relativePath === `${one}/${name}`);
  return origin === 'added' ? { ...record, senders: student ? [student] : [], named: [] } : record;
}

/** Only a decided upload stays with its authors if its sender has left, or its team has a new name. */
function reopen(upload: Authorship, teams: ReadonlyMap<string, string>): Authorship {
  const { senders, team, decidedBy } = upload;
  const hasSender = senders.length > 0 ? senders.some((id) => teams.has(id)) : team === '';
  return hasSender && decidedBy === 'evidence' ? { ...upload, decidedBy: null } : upload;
}

/** A roster can also have a team that's named like the folder of its work. */
function isFolderTeam({ path, team }: Authorship, setup: ClassSetup | null): boolean {
  if (!setup || !`${path}/`.startsWith(`${team}/`)) return false;
  return !Buffer.from(setup.roster?.base64 ?? '', 'base64').includes(team);
}

/** The question about partners is now derived from the uploads that name them. */
function disputePartners(
  { authors, questions }: Omit<AuthorFacts, 'groups'>,
  learners: readonly StoredLearner[],
  teams: ReadonlyMap<string, string>,
): Omit<AuthorFacts, 'groups'> {
  const isAboutPartners = ({ about, subject = '', text }: StoredQuestion): boolean =>
    about === 'unread' && partnerSubject.test(subject) && text.includes('partner');
  const pairs = (questions ?? [])
    .filter(isAboutPartners)
    .flatMap((one) => listPairs(one, learners));
  const others = questions?.flatMap((question) => {
    if (!isAboutPartners(question)) return question;
    const unlisted = question.learners.filter((id) => !pairs.some(({ partner }) => partner === id));
    return unlisted.length > 0 ? { ...question, learners: unlisted } : [];
  });
  // A long question left out who is named with whom. The next run has to find that out again.
  const isIncomplete = others?.some(isAboutPartners);
  const records = authors.map((upload): Authorship => {
    const found = pairs.filter(({ submitter }) => upload.authors.includes(submitter));
    if (found.length === 0) return isIncomplete ? reopen(upload, teams) : upload;
    return {
      ...upload,
      // Senders aren't held, and neither was anyone who had this work.
      senders: upload.authors,
      named: [...new Set([...upload.authors, ...found.map(({ partner }) => partner)])],
      clue: `mentioned in "${found[0]!.quote}"`,
      decidedBy: null,
      isDisputed: true,
    };
  });
  return { authors: records, questions: others ?? null };
}

/** Only a question's text says with whom each student is named. */
function listPairs(
  { text, learners: held }: StoredQuestion,
  learners: readonly StoredLearner[],
): { readonly partner: string; readonly submitter: string; readonly quote: string }[] {
  const format = ({ id, name }: StoredLearner): string => (name === id ? id : `${name} (${id})`);
  return learners
    .filter(({ id }) => held.includes(id))
    .flatMap((partner) =>
      learners.flatMap((submitter) => {
        const start = ` ${format(partner)} has no work, but is named with ${format(submitter)} in "`;
        const quote = text.split(start)[1]?.split('"')[0];
        return quote === undefined ? [] : { partner: partner.id, submitter: submitter.id, quote };
      }),
    );
}
