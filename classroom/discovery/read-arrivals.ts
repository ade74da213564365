import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { Answers } from '../assignment/answers.ts';
import type { Assignment } from '../assignment/assignment.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { FoundAttempt } from '../intake/attempt.ts';
import type { Label } from '../intake/downloads/label.ts';
import { countOwners, labelEntries } from '../intake/downloads/label-entries.ts';
import type { ClassEntry } from '../intake/entry.ts';
import { readFileLists } from '../intake/file-lists.ts';
import { findEntries } from '../intake/find-entries.ts';
import { bareName } from '../intake/find-work/bare-name.ts';
import { decodeText } from '../intake/find-work/decode-text.ts';
import { findElsewhere } from '../intake/find-work/find-elsewhere.ts';
import { findWork } from '../intake/find-work/find-work.ts';
import { groupHandIns, type HandIn } from '../intake/hand-in.ts';
import { readSideFiles } from '../intake/reading/read-side-files.ts';
import type { SideFile } from '../intake/side-file.ts';
import { takeIn } from '../intake/take-in.ts';
import { createNameClues } from '../matching/find-learner.ts';
import { type Seat, seatLearners } from '../matching/seat-learners.ts';
import { applyAnswers } from '../unparsed/apply-answers.ts';
import { kindOfEnding } from '../unparsed/kind-of-file.ts';
import { areSections } from './ask-about-groups.ts';
import type {
  ClassSubmissions,
  GroupMeaning,
  LearnerSubmissions,
  LoadedAttempt,
} from './class-submissions.ts';
import { dateByCommits } from './commit-times.ts';
import { markLate } from './late-mark.ts';
import { splitUploads } from './split-uploads.ts';
import {
  attachDocuments,
  isDocument,
  isIgnored,
  isTeachers,
  listStrays,
  readAsNotes,
} from './strays.ts';
import { labelSharedWork, shareTeamFolders } from './team-folders.ts';

/** Where a class's work comes from. */
export interface ArrivalsInput {
  /** The folder with the learners' entries. */
  readonly dir: string;
  /** Paths in it that are no learner's: the roster, the output folder. */
  readonly known?: readonly string[];
  readonly roster: readonly RosterLearner[] | null;
  /** What the teacher has said of the roster's groups. Until then, they are taken for teams. */
  readonly groups?: GroupMeaning | undefined;
  /** What the teacher has said of what the course does not understand. */
  readonly answers?: Answers;
  /** All exercises of the course: learners often hand in their whole workspace. */
  readonly catalog: readonly Exercise[];
  /** Where times are read that a download or an archive tells without a zone. */
  readonly timeZone?: string | null;
  /** Folder where submissions are kept. */
  readonly trees: string;
}

/** Finds out who handed in what, and reads it. Nothing is graded. */
export async function readArrivals(
  input: ArrivalsInput,
  assignment: Assignment,
): Promise<ClassSubmissions> {
  const { dir, roster, groups, answers = new Answers() } = input;
  const { labels, passedOver, ignored } = await labelAll({ ...input, answers }, assignment.title);
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const read = new Map<FoundAttempt, Uploads>();
  const handIns: HandIn[] = [];
  for (const handIn of groupHandIns(labels)) {
    for (const one of handIn.attempts)
      read.set(one, await readUploads(one, { ...input, answers }, exercises));
    const works = handIn.attempts.map((one) => read.get(one)!.whole.contents);
    handIns.push({
      ...handIn,
      signatures: [...new Set(works.flatMap(({ signatures }) => [...signatures]))],
      files: works.flatMap(({ files }) => [...files.keys()]),
      isDocument: handIn.attempts.every((one) => read.get(one)!.isDocument),
    });
  }
  const ownWords = [assignment.title, ...exercises].join(' ');
  const inGroups = seatLearners(handIns, roster, ownWords);
  const assumesSections = !groups && areSections(inGroups);
  const alone = roster?.map((one) => (one.team === 'by-answer' ? one : { ...one, group: '' }));
  const isAlone = (assumesSections || groups === 'sections') && alone;
  const seats = attachDocuments(isAlone ? seatLearners(handIns, alone, ownWords) : inGroups);
  const strays = roster ? listStrays(seats, (one) => read.get(one)!.isNotes) : [];
  const learners = shareTeamFolders(
    seats.filter((seat) => !strays.includes(seat)),
    dir,
    ({ attempts }) => attempts.map((one) => fingerprint(read.get(one)!, exercises)).join(''),
    { answers, groups: roster?.some(({ group }) => group) ? undefined : groups },
  ).map((seat): LearnerSubmissions => {
    const all = attemptsOf(seat).map((one) => read.get(one)!);
    const attempts = inOrder(all).map((one) => markLate(one, seat));
    return { ...seat, attempts, sideFiles: all.flatMap(({ sides }) => sides) };
  });
  const strayNames = new Set(strays.flatMap((seat) => seat.handIns.flatMap(({ names }) => names)));
  const entries = labels.map(({ entry }) => entry).filter(({ name }) => !strayNames.has(name));
  const used = new Set([...(input.known ?? []), ...ignored, ...entries.map(({ path }) => path)]);
  return applyAnswers(
    {
      learners,
      skipped: [...passedOver, ...strayNames],
      looseFiles: await readSideFiles(dir, '', used),
      nonUtf8Names: entries.filter(({ encoding }) => encoding),
      hasRoster: roster !== null,
      groups,
      assumesSections,
      answers,
    },
    assignment,
    input.trees,
  );
}

/** Says of all entries whose they are by their names. */
async function labelAll(
  {
    dir: top,
    known,
    roster,
    catalog,
    timeZone = null,
    answers,
  }: ArrivalsInput & { answers: Answers },
  title: string,
): Promise<{ labels: Label[]; passedOver: string[]; ignored: string[] }> {
  const clues = createNameClues(roster, title, catalog);
  const { findLearner } = clues;
  const exercises = new Set(catalog.map(({ file }) => bareName(file)));
  const logins = new Set(roster?.map(({ id }) => id).filter((id) => /\p{L}/u.test(id)));
  const labels: Label[] = [];
  const passedOver: string[] = [];
  const ignored: string[] = [];
  for (const place of await findEntries(top, known ?? [], clues)) {
    const isWork = (entry: ClassEntry) => {
      if (isIgnored(entry.name, answers) || entry.name.includes('_assignfeedback_')) return false;
      if (!place.doubtful.includes(entry) && !isTeachers(entry.name, roster !== null)) return true;
      return countOwners([entry.name]) > 0 || findLearner(entry) !== undefined;
    };
    const all = [...place.entries, ...place.doubtful];
    const entries = all.filter(isWork);
    const rest = all.filter((entry) => !entries.includes(entry));
    ignored.push(...rest.filter(({ name }) => isIgnored(name, answers)).map(({ path }) => path));
    // Beside a learner's login, another name in a row is a partner's.
    const rows = readFileLists(
      rest,
      entries.filter(({ name }) => !logins.has(name)),
    );
    const own = labelEntries(entries, { dir: place.dir, exercises, timeZone, answers });
    for (const label of labelSharedWork(own, place, top, clues))
      labels.push({ ...label, row: rows.get(label.entry.name.normalize()) });
    passedOver.push(...place.passedOver, ...rest.map(({ name }) => name));
  }
  return { labels, passedOver, ignored };
}

function attemptsOf({ handIns }: Seat): FoundAttempt[] {
  return handIns.flatMap(({ attempts }) => attempts);
}

/** What came at one time as far as the class's folder tells, and the uploads in it. */
interface Uploads {
  readonly whole: LoadedAttempt;
  readonly uploads: readonly LoadedAttempt[];
  readonly sides: readonly SideFile[];
  /** It is only a text without code. */
  readonly isNotes: boolean;
  readonly isDocument: boolean;
}

async function readUploads(
  attempt: FoundAttempt,
  { dir, catalog, trees, timeZone, answers }: ArrivalsInput & { answers: Answers },
  exercises: readonly string[],
): Promise<Uploads> {
  const taken = await takeIn(attempt, trees, timeZone);
  const others = taken.others.filter((name) => !isIgnored(kindOfEnding(name), answers));
  const contents = { ...taken, others };
  const readText = (path: string) => decodeText(readFileSync(join(trees, contents.tree, path)));
  const find = (paths: readonly string[]) => findWork(catalog, paths, readText);
  const matches = find([...contents.files.keys()]);
  const { path, late, serial, zone, parts, notes = [] } = attempt;
  const whole: LoadedAttempt = {
    path,
    relativePath: relative(dir, path),
    zone,
    upload: '',
    time: contents.time,
    orderingTime: contents.time,
    ...(serial !== undefined && { serial }),
    ...(late !== undefined && { late }),
    name: parts[0]!.entry.name,
    kind: parts[0]!.entry.kind,
    contents,
    matches,
    otherBranches: findElsewhere(catalog, matches, contents.elsewhere),
  };
  const asNotes = await readAsNotes(attempt);
  const beside = await Promise.all(notes.map((note) => readSideFiles(note.path, note.name)));
  const inside = contents.sides.map(({ name, text }) => ({ name: `${whole.name}/${name}`, text }));
  const isNotes = asNotes !== null;
  const hasOnlyDocuments = isDocument(attempt, isNotes);
  const documents = hasOnlyDocuments
    ? parts.map(({ entry: { name } }) => ({ name, text: null }))
    : [];
  const sides = [...inside, ...beside.flat(), ...(asNotes ?? documents)];
  const uploads = splitUploads(whole, exercises, find).map((one) =>
    dateByCommits(one, contents, exercises, readText),
  );
  return { whole, uploads, sides, isNotes, isDocument: hasOnlyDocuments };
}

function hasWork({ whole: { contents }, isNotes, isDocument }: Uploads): boolean {
  const isUnreadable = contents.problem !== null && !isNotes && !isDocument;
  return contents.files.size > 0 || contents.leftOut.length > 0 || isUnreadable;
}

/** Equal for attempts with the same files for these exercises, and empty for an attempt without work. */
function fingerprint(attempt: Uploads, exercises: readonly string[]): string {
  const { contents, matches, path } = attempt.whole;
  const hashes = exercises.map((id) => contents.files.get(matches.files.get(id) ?? ''));
  return hasWork(attempt) ? hashes.join('') || path : '';
}

/** An empty folder is what platforms make for those who hand in nothing. */
function isEmpty({ contents }: LoadedAttempt): boolean {
  const { files, leftOut, others, notes, elsewhere, problem } = contents;
  const things = [leftOut, others, notes, elsewhere].map((list) => list.length);
  return problem === null && files.size === 0 && things.every((count) => count === 0);
}

/** Oldest first. What holds no work, such as a teammate's note, is no attempt beside one that does. */
function inOrder(attempts: readonly Uploads[]): LoadedAttempt[] {
  const withWork = attempts.filter(hasWork);
  const rest = attempts.filter(({ whole }) => !isEmpty(whole)).slice(-1);
  return (withWork.length > 0 ? withWork : rest)
    .toSorted((a, b) => (a.whole.time?.ms ?? 0) - (b.whole.time?.ms ?? 0))
    .flatMap(({ uploads }) => uploads);
}
