// A model-based test of whole terms. Random events change the truth, and a teacher grades as the
// manual says. Whenever a command exits with 1, the teacher follows its advice. The term must end
// with the true grades, and no command may change an unrelated grade on the way. TERM_SEEDS selects
// other seeds, such as `7` or `1-100`.
import { expect, it, onTestFailed } from 'vitest';
import { createTempDir } from '../../../../learner/testing/temporary-course.ts';
import { seededRandom } from '../../../../libraries/kit/random.ts';
import { splitCases } from '../../../support/nightly.ts';
import { listSeeds } from '../../../support/seeds.ts';
import { reuseGradings } from '../reuse-gradings.ts';
import { Assistant } from './assistant.ts';
import { Computer } from './computer.ts';
import { dayMs, exercise, getTrueTermGrade, type School, type Student, Week } from './school.ts';
import { Teacher } from './teacher.ts';

reuseGradings();

const eventsPerTerm = 14;
/** The events that every term has, by their position. */
const fixedEvents: Record<number, string> = {
  0: 'upload and download',
  1: "late work with a doctor's note",
  7: 'extend in the roster',
  11: 'change teams',
};

interface Turn {
  teacher: Teacher;
  assistants: Map<Week, Assistant>;
  weeks: Week[];
  week: Week;
  student: Student;
  pick<const T>(items: readonly T[]): T;
}

function submit(
  { week, student, pick, teacher }: Turn,
  isEmailed = false,
  isCorrect = pick([true, true, true, false]),
) {
  // Nothing can reveal a wrong clock unless the upload also has a time from someone else.
  const clockErrorDays =
    isEmailed || week.school.platform === 'gradescope' ? pick([0, -40, 3, 400]) : 0;
  const upload = {
    student: week.getUploader(student),
    serial: 600_000 + week.uploads.length,
    submittedMs: week.nowMs,
    packedMs: week.nowMs - 5 * 60_000 + clockErrorDays * dayMs,
    isCorrect,
    isEmailed,
  };
  week.uploads.push(upload);
  if (week.school.platform === 'git' && !isEmailed) week.commit(upload);
  teacher.computer.log.push(
    `${student.first} submits ${upload.isCorrect ? 'correct' : 'wrong'} code`,
  );
  return upload;
}

const events: Record<string, (turn: Turn) => unknown> = {
  upload: (turn) => submit(turn),
  'upload and download': (turn) => {
    submit(turn);
    return turn.teacher.download(turn.week);
  },
  download: ({ teacher, week }) => teacher.download(week),
  regrade: async ({ teacher, week }) => {
    await teacher.grade(week);
    await regradeElsewhere(teacher, week);
  },
  'commit a comment': ({ week, student }) => {
    const upload = week.findUpload(student);
    if (upload && week.school.platform === 'git') week.commit(upload);
  },
  email: (turn) => email(turn),
  "late work with a doctor's note": async (turn) => {
    // Only the first week can have a shared roster that has moved on.
    const [{ teacher }, week] = [turn, turn.weeks[0]!];
    const student = week.students.find(({ hasDoctorsNote }) => hasDoctorsNote)!;
    await teacher.catchUp(week);
    week.nowMs = Math.max(week.nowMs, week.dueMs) + dayMs / 4;
    await email({ ...turn, week, student }, true);
    await teacher.grade(week);
    teacher.computer.expectTrueGrades(week);
  },
  'change teams': async ({ teacher, week }) => {
    week.partner = week.students.slice(1, 3).find((one) => one !== week.partner)!;
    await teacher.applyRoster(week);
    teacher.computer.expectTrueGrades(week);
  },
  'extend in the roster': async ({ teacher, weeks, week, student, pick }) => {
    const isPenalized = (one: Student) => weeks.some((each) => each.getTruePoints(one) % 10 > 0);
    (week.students.find(isPenalized) ?? student).extraDays += pick([1, 2]);
    for (const each of weeks) {
      await teacher.applyRoster(each);
      teacher.computer.expectTrueGrades(each);
    }
  },
  'move the deadline': ({ week, pick }) => {
    week.dueMs += pick([-1, 1, 2]) * dayMs;
    week.writeAssignment();
  },
  'switch rosters': ({ week }) => {
    if (week.school.sharesRoster) return;
    week.usesPlatformRoster = !week.usesPlatformRoster;
    week.enteredTimes.clear();
    week.writeRoster();
  },
  'change the name and address': ({ teacher, weeks, student, pick }) => {
    teacher.hasCorrectedRoster = true;
    student.last = pick(['Lindqvist', 'Okafor', 'Tanaka']);
    student.email = `${student.first[0]}${student.last}@uni.example`.toLowerCase();
    for (const week of weeks) week.writeRoster();
  },
  'correct the student number': ({ teacher, week, student }) => {
    teacher.hasCorrectedRoster = true;
    student.number = String(Number(student.number) + 1000);
    week.writeRoster();
  },
  override,
  'mark the team': (turn) => override({ ...turn, student: turn.week.partner }, '--team'),
  'the assistant marks': markCopy,
  'both mark': async (turn) => {
    await markCopy(turn);
    await override(turn);
  },
  merge: ({ assistants, week, pick }) => assistants.get(week)?.merge(pick(['mine', 'theirs'])),
  extend,
  'extend for the team': (turn) => extend({ ...turn, student: turn.week.partner }, '--team'),
};

async function email(turn: Turn, isCorrect?: boolean) {
  const { teacher, week } = turn;
  const upload = submit(turn, true, isCorrect);
  const options = ['--submitted', new Date(week.nowMs).toISOString()];
  await teacher.adjust(week, 'add', upload.student, week.pack(upload), ...options);
}

async function extend({ teacher, week, student, pick }: Turn, ...flags: '--team'[]) {
  const students = flags.length > 0 ? week.getTeam(student) : [student];
  const days = students.some(({ hasDoctorsNote }) => hasDoctorsNote) ? 60 : pick([1, 3]);
  for (const each of students) week.extensionDays.set(each, days);
  await teacher.adjust(week, 'extend', student, `${days}d`, ...flags);
}

/** Only the computer's time zone differs from the last run, so no grade may change. */
async function regradeElsewhere({ computer }: Teacher, { out }: Week) {
  await computer.run(['grade'], { out, students: [] });
}

async function override(turn: Turn, ...flags: '--team'[]) {
  const { teacher, assistants, week, student, pick } = turn;
  if (!week.findUpload(week.getUploader(student))) return;
  const points = pick([3, 6]);
  for (const each of flags.length > 0 ? week.getTeam(student) : [student]) {
    week.manualPoints.set(each, points);
    assistants.get(week)?.overruled.add(each);
  }
  const args = [exercise, String(points), '--no-late-penalty', ...flags];
  await teacher.adjust(week, 'override', student, ...args, '--reason', 'interview');
}

async function markCopy({ teacher, assistants, week, student, pick }: Turn) {
  if (!assistants.has(week)) assistants.set(week, new Assistant(teacher, week));
  if (week.findUpload(student)) await assistants.get(week)!.mark(student, pick([4, 7]));
}

/** Any eight seeds in a row have each platform with and without a shared roster. */
function createSchool(seed: number): School {
  const platform = (['gradescope', 'git', 'moodle', 'canvas'] as const)[seed % 4]!;
  // Only a repository keeps the attempts that were replaced before anyone downloaded them.
  const attempts = platform === 'git' && seed % 3 !== 2 ? 'best' : 'last';
  return { dir: createTempDir(), platform, attempts, sharesRoster: seed % 8 < 4, students: [] };
}

/** Dana joins in the second week. Emil works with Ben or Cleo. */
function createStudents(): Student[] {
  return ['Ada Abel', 'Ben Brandt', 'Cleo Costa', 'Dana Diaz', 'Emil Engel'].map((name, index) => {
    const [first = '', last = ''] = name.split(' ');
    const [number, email] = [String(6_100_231 + 113 * index), `${last.toLowerCase()}@uni.example`];
    const roles = { hasDoctorsNote: first === 'Ben', needsPartner: first === 'Emil', extraDays: 0 };
    return { index, first, last, number, email, firstWeek: first === 'Dana' ? 2 : 1, ...roles };
  });
}

// Any four seeds in a row cover every platform.
for (const [seed, options] of splitCases(listSeeds('TERM_SEEDS', '1-6'), 2))
  it(`ends a term with the true grades, with seed ${seed}`, options, async () => {
    const random = seededRandom(seed);
    const pick: Turn['pick'] = (items) => items[random.intn(items.length)]!;
    const [school, students] = [createSchool(seed), createStudents()];
    const computer = new Computer(school.dir, students);
    onTestFailed(() => console.log(computer.log.join('\n')));
    const teacher = new Teacher(computer, students);
    const weeks = [1, 2].map((number) => new Week(school, number));
    const term = { teacher, weeks, pick, assistants: new Map<Week, Assistant>() };

    for (const week of weeks) {
      school.students.push(...students.filter(({ firstWeek }) => firstWeek === week.number));
      week.partner = students[week.number]!;
      const uploaders = week.students.filter(({ needsPartner }) => !needsPartner);
      if (pick([true, false]))
        await events.extend!({ ...term, week, student: pick(week.students.slice(2)) });
      for (const student of uploaders.slice(pick([0, 1]))) {
        // Late work must improve on this, or the doctor's note wouldn't matter.
        submit({ ...term, week, student }, false, student.hasDoctorsNote ? false : undefined);
      }
      week.usesPlatformRoster = !school.sharesRoster && pick([true, false]);
      week.writeAssignment();
      // Work that's half an hour late would be on time in any time zone further east.
      if (week.number === 2) {
        week.nowMs += 3 * dayMs;
        for (const student of uploaders.slice(2)) submit({ ...term, week, student });
      }
      week.writeRoster();
      await teacher.download(week);
      await regradeElsewhere(teacher, week);
    }
    for (let count = 0; count < eventsPerTerm; count++) {
      const [name, week] = [fixedEvents[count] ?? pick(Object.keys(events)), pick(weeks)];
      const student = pick(week.students);
      week.nowMs += pick([0.25, 1, 1.5]) * dayMs;
      computer.log.push(
        `# ${new Date(week.nowMs).toISOString()}, week ${week.number}, ${student.first}: ${name}`,
      );
      await events[name]!({ ...term, week, student });
    }
    for (const week of weeks) await teacher.catchUp(week);
    for (const assistant of term.assistants.values())
      await assistant.merge(pick(['mine', 'theirs']));

    const rows = await teacher.finishTerm(weeks);
    const grades = rows.map(({ name, total }) => [
      students.find(({ first }) => name.includes(first))?.first,
      total,
    ]);
    expect(grades.sort()).toEqual(
      students.map((each) => [each.first, getTrueTermGrade(weeks, each)]),
    );
  });
