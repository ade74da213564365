// Everything that can happen in a week. An event returns false if there's no occasion for it.
import { getEntryName, listLatest } from './desk.ts';
import { formatOwners } from './questions.ts';
import {
  dayMs,
  formatNames,
  formatSeating,
  type GrantKind,
  hourMs,
  isStudent,
  listSeated,
  type Seating,
  type Student,
  type Target,
  type Team,
  type Upload,
  writingMs,
} from './school.ts';
import type { Teacher } from './teacher.ts';
import { findCountedWork, findMark } from './true-grades.ts';

type WeekEvent = (teacher: Teacher) => Promise<unknown>;

const spareTeamNames = [
  'Falcons',
  'Herons',
  'Ravens',
  'Storks',
  'Swifts',
  'Owls',
  'Geese',
  'Doves',
];

export const events = {
  'an upload': async (teacher) => submit(teacher, teacher.pick(teacher.week.students)),
  'a download': (teacher) => teacher.download(teacher.pick([true, false])),
  'an upload and a download': async (teacher) => {
    submit(teacher, teacher.pick(teacher.week.students));
    await teacher.download();
  },
  'late work': async (teacher) => {
    const { week, pick } = teacher;
    week.nowMs += Math.max(0, Math.ceil((week.dueMs - week.nowMs) / dayMs)) * dayMs;
    const extended = week.students.filter((one) => week.getGrants('extension', one).team);
    submit(teacher, pick([...week.students, ...extended, ...extended]));
    await teacher.download();
  },
  'an email': async (teacher) => {
    const { week, pick } = teacher;
    const source = pick(week.students);
    const name = `email-${week.received.length}.zip`;
    await teacher.addEmail(write(teacher, source, { name, source, ...sign(teacher, source) }));
  },
  "an upload of another team's archive": async (teacher) => {
    const { week, pick } = teacher;
    const sender = await submitWrongArchive(teacher);
    if (!sender) return false;
    await teacher.grade([], 'current', false);
    if (!week.seating.has(sender) || pick([true, false, false])) return true;
    submit(teacher, sender, sender);
    return teacher.download();
  },
  'a wrong archive is ignored, and then replaced': async (teacher) => {
    const { week } = teacher;
    const sender = await submitWrongArchive(teacher, false);
    if (!sender) return false;
    await teacher.ignore(week.received.at(-1)!);
    await teacher.download();
    submit(teacher, sender, sender);
    return teacher.download();
  },
  'a sender moves': (teacher) => move(teacher, listSenders(teacher)),
  'another member moves': (teacher) =>
    move(
      teacher,
      teacher.week.students.filter((one) => !listSenders(teacher).includes(one)),
    ),
  'the roster is corrected': async (teacher) => {
    const { week, exemption } = teacher;
    if (formatSeating(exemption.roster) === formatSeating(week.seating)) return false;
    return teacher.applyRoster(week.seating);
  },
  "a regrading with next week's roster": async (teacher) => {
    teacher.desk.writeRoster(shuffleTeams(teacher, teacher.exemption.roster));
    await teacher.grade([], 'saved');
    teacher.desk.writeRoster(teacher.exemption.roster);
  },
  "next week's roster is applied and taken back": async (teacher) => {
    const { desk, week, exemption } = teacher;
    if (week.rules.isIndividual) return false;
    desk.writeRoster(shuffleTeams(teacher, exemption.roster));
    const { text } = await desk.run(['grade', '--answer', 'roster=current'], week.out);
    const isOffered = text.includes('roster=previous');
    if (!isOffered) desk.writeRoster(exemption.roster);
    await teacher.grade(
      isOffered ? ['--answer', 'roster=previous'] : [],
      isOffered ? 'saved' : 'current',
    );
    return desk.writeRoster(exemption.roster);
  },
  'a team is renamed': async (teacher) => {
    const { week, pick, exemption } = teacher;
    if (week.teams.length === 0 || week.teams[0]!.section) return false;
    await catchUp(teacher);
    const isFree = (name: string) => !teacher.desk.log.some((line) => line.includes(`=${name}`));
    const name = spareTeamNames.find(isFree);
    if (!name) return false;
    pick(week.teams).name = name;
    return teacher.applyRoster(exemption.roster);
  },
  'an id is corrected': async (teacher) => {
    const student = teacher.pick(teacher.week.students);
    student.id = String(Number(student.id) + 1000);
    await teacher.applyRoster(teacher.exemption.roster);
  },
  'a dropout': async (teacher) => {
    const { week, pick, exemption } = teacher;
    if (week.students.length <= 6) return false;
    await catchUp(teacher);
    await teacher.grade([], 'current', false);
    const student = pick([...week.students, ...listSenders(teacher)]);
    teacher.desk.log.push(`${student.name} drops the class.`);
    week.seating = new Map([...week.seating].filter(([one]) => one !== student));
    exemption.drop(student);
    return teacher.applyRoster(exemption.roster);
  },
  'a student complains about a misfiled upload': async (teacher) => {
    const { week, exemption } = teacher;
    const upload = week.received.find((one) => exemption.isMisfiled(one));
    if (!upload || week.listEnrolled(upload.owners).length === 0) return false;
    const number = week.received.filter(({ name }) => name === upload.name).indexOf(upload) + 1;
    exemption.answer(upload);
    return teacher.grade(['--answer', `${upload.name}#${number}=${formatOwners(week, upload)}`]);
  },
  "a team's points": (teacher) => give(teacher, 'points', listMarkable(teacher)),
  "a student's points": (teacher) => give(teacher, 'points', listIndividuals(teacher)),
  "a team's points are taken back": (teacher) => takeBack(teacher, 'points', listMarkable(teacher)),
  "a student's points are taken back": (teacher) =>
    takeBack(teacher, 'points', listIndividuals(teacher)),
  "a team's extension": (teacher) => give(teacher, 'extension', listTeams(teacher)),
  "a student's extension": (teacher) => give(teacher, 'extension', listIndividuals(teacher)),
  "a student's extension is taken back": (teacher) =>
    takeBack(teacher, 'extension', listIndividuals(teacher)),
  'the assistant marks a copy': async (teacher) => {
    await teacher.merge();
    const targets = [...listMarkable(teacher), ...listIndividuals(teacher).slice(0, 2)];
    return (
      targets.length > 0 && teacher.markCopy(teacher.pick(targets), pickValue(teacher, 'points'))
    );
  },
  'a merge': async (teacher) => teacher.hasUnmergedCopy && teacher.merge(),
  'both markers set the same points': async (teacher) => {
    await teacher.merge();
    const targets = [...listMarkable(teacher), ...listIndividuals(teacher).slice(0, 2)];
    if (targets.length === 0) return false;
    const mine = pickValue(teacher, 'points');
    return teacher.markBoth(teacher.pick(targets), mine, mine + 1);
  },
} satisfies Record<string, WeekEvent>;

export type EventName = keyof typeof events;

/** Has a student upload what their team has written, under their own name or the team's. */
export function submit(teacher: Teacher, student: Student, sender?: Student): void {
  const { week, pick, tally } = teacher;
  const team = week.rules.isIndividual ? undefined : week.seating.get(student);
  const source = sender ?? pick([student, student, team ?? student]);
  const name = getEntryName(week, source);
  tally.count(
    isStudent(source) ? "an upload under a student's name" : "an upload under a team's name",
  );
  if (week.received.some((one) => one.name === name))
    tally.count(`a replaced file in a ${week.rules.delivery}`);
  else if (week.received.some((one) => one.source === source))
    tally.count(`a resubmission in a ${week.rules.delivery}`);
  const upload = write(teacher, student, { name, source, ...sign(teacher, student) });
  week.waiting = listLatest(week, [...week.waiting.filter((one) => one.name !== name), upload]);
}

/** Has a student upload an archive that another team has written and signed. Returns the student. */
async function submitWrongArchive(teacher: Teacher, answers = true): Promise<Student | undefined> {
  const { week, pick } = teacher;
  const source = pick(week.students);
  const signature = week.listCoworkers(pick(week.students));
  if (signature.length < 2 || signature.includes(source)) return undefined;
  await catchUp(teacher);
  const name = getEntryName(week, source);
  week.waiting = [write(teacher, signature[0]!, { name, source, signature, listed: signature })];
  await teacher.download(true, answers);
  return source;
}

export const signatureKinds = [
  'one name',
  'all names',
  'remembered names',
  'forged names',
] as const;

function sign({ week, pick, tally }: Teacher, student: Student) {
  const kind = pick([...signatureKinds, 'one name', 'all names', 'all names']);
  const owners = week.listCoworkers(student);
  const friend = pick(week.students.filter((one) => !owners.includes(one)).concat(student));
  const signature = {
    'one name': [student],
    'all names': owners,
    'remembered names': listSeated(week.lastWeeksSeating, student),
    'forged names': [...new Set([...pick([owners, [student]]), friend])],
  }[kind];
  tally.count(`an upload with ${kind}`);
  const isRemembered = kind === 'remembered names';
  return { signature, isRemembered, listed: isRemembered || signature.length < 2 ? [] : signature };
}

function write(
  { week, pick, desk }: Teacher,
  student: Student,
  fields: Pick<Upload, 'name' | 'source'> & Partial<Upload>,
): Upload {
  const points = pick([4, 7, 10]);
  const versions = [...week.received, ...week.waiting].filter((one) => one.points === points);
  week.nowMs += writingMs;
  const upload = {
    owners: week.listCoworkers(student),
    signature: [],
    listed: [],
    isRemembered: false,
    points,
    version: Math.max(0, ...versions.map(({ version }) => version)) + 1,
    submittedMs: week.nowMs,
    ...fields,
  };
  const signed = `${upload.isRemembered ? 'remembering' : 'signed'} "${formatNames(upload.signature)}"`;
  const hours = Math.ceil((week.nowMs - week.dueMs) / hourMs);
  desk.log.push(
    `${formatNames(upload.owners)} write "${upload.name}" for ${points} points, ${signed}, ${hours > 0 ? `${hours}h late` : 'on time'}.`,
  );
  return upload;
}

function listSenders({ week }: Teacher): Student[] {
  return week.students.filter((one) => week.received.some(({ source }) => source === one));
}

/** A student changes teams or goes on alone. The teacher usually hears of it, and edits the roster. */
async function move(teacher: Teacher, candidates: readonly Student[]) {
  const { week, pick, desk } = teacher;
  if (week.rules.isIndividual || candidates.length === 0) return false;
  const student = pick(candidates);
  const team = pick([...week.teams, undefined].filter((one) => one !== week.seating.get(student)));
  week.seating = new Map([...week.seating, [student, team]]);
  desk.log.push(`${student.name} moves to ${team?.name ?? 'no team'}.`);
  if (pick([true, true, true, false]))
    await teacher.applyRoster(new Map([...teacher.exemption.roster, [student, team]]));
  if (!pick([true, false])) return true;
  submit(teacher, student);
  return teacher.download();
}

/** Swaps two pairs of students. */
export function shuffleTeams({ pick }: Pick<Teacher, 'pick'>, seating: Seating): Seating {
  const next = new Map<Student, Team | undefined>(seating);
  for (let swaps = 0; swaps < 2; swaps++) {
    const a = pick([...next.keys()]);
    const b = pick([...next.keys()]);
    const team = next.get(a);
    next.set(a, next.get(b));
    next.set(b, team);
  }
  return next;
}

async function catchUp(teacher: Teacher): Promise<void> {
  if (teacher.week.waiting.length > 0) await teacher.download();
}

/** The teacher only adjusts a grade after looking at it, so the class must show the right work. */
function isShownRightly(teacher: Teacher, student: Student): boolean {
  return !teacher.isHeld(student) && !teacher.exemption.has(student);
}

function listIndividuals(teacher: Teacher): Target[] {
  return teacher.week.students.flatMap((named) =>
    isShownRightly(teacher, named) ? { named } : [],
  );
}

/** Lists the ways to name a team's work, and the teams that have none. */
function listMarkable(teacher: Teacher): Target[] {
  const { week } = teacher;
  const withWork = listIndividuals(teacher).flatMap(({ named }) => {
    const item = findCountedWork(week, named as Student);
    const owners = week.listEnrolled(item?.owners ?? []);
    // The command can't replace the points of an author whom it doesn't know about.
    const hasHiddenPoints = (one: Student) => !isShownRightly(teacher, one) && findMark(week, one);
    return item && owners.length > 1 && !owners.some(hasHiddenPoints) ? { named, item } : [];
  });
  const absent = listTeams(teacher).filter(({ item }) =>
    item!.owners.every((one) => isShownRightly(teacher, one) && !findCountedWork(week, one)),
  );
  return [...withWork, ...absent];
}

/** Lists the ways to name a team as it sits now: by its name, or by a member's. */
export function listTeams(teacher: Teacher): Target[] {
  const { week, exemption } = teacher;
  if (week.rules.isIndividual) return [];
  // A repeated number doesn't name a team, so the teacher names a member.
  const teams = week.teams.filter(({ section }) => !section);
  return [...teams, ...week.students].flatMap((named) => {
    const owners = listSeated(week.seating, named);
    const isTeam = owners.length > 1 && listSeated(exemption.roster, named).length > 1;
    return isTeam ? { named, item: { owners, source: named, listed: [] } } : [];
  });
}

export async function give(teacher: Teacher, kind: GrantKind, targets: readonly Target[]) {
  return targets.length > 0 && teacher.give(kind, teacher.pick(targets), pickValue(teacher, kind));
}

async function takeBack(teacher: Teacher, kind: GrantKind, targets: readonly Target[]) {
  const given = targets.filter(({ named, item }) => {
    const { own, team } = teacher.week.getGrants(kind, item?.owners[0] ?? (named as Student));
    return item ? team?.item === item : (own ?? team);
  });
  return given.length > 0 && teacher.give(kind, teacher.pick(given), undefined);
}

/** The teacher recognizes a team's points or extension by their value, so no two are the same. */
function pickValue({ week, pick }: Teacher, kind: GrantKind): number {
  const serial = week.teamGrants.length + 1;
  return kind === 'points' ? (100 * pick([2, 5, 8]) + serial) / 100 : pick([24, 48]) + serial;
}
