import { Assistant } from './assistant.ts';
import { type Code, dayMs, type Upload, type Week } from './school.ts';
import type { Teacher, Unit } from './teacher.ts';
import type { Student } from './teams.ts';
import { getTruePercent, listWork } from './true-grades.ts';
import { findMark } from './true-marks.ts';
import type { Condition, TermEvent, Turn } from './turn.ts';

const hasTeammate: Condition = (week, student) => week.getTeam(student).length > 1;
const isUploader: Condition = (week, student) => !!week.findUpload(student);
/** Other events need the student with the doctor's note, and a few classmates. */
const canDrop: Condition = (week, student) => !student.hasDoctorsNote && week.students.length > 3;
const hasWork: Condition = (week, student) => listWork(week, student).length > 0;
const hasPoints: Condition = (week, student) => getTruePercent(week, student) > 0;
const isUnmarked: Condition = (week, student) => !findMark(week, student);
const isPenalizable: Condition = (_, student) => !student.hasDoctorsNote;

/** Everything that can happen in a term. `../random-teams/` has the teams that change mid-week. */
export const events = {
  upload: { play: (turn) => submit(turn) },
  'upload and download': { play: (turn) => submitAndCheck(turn, writeCode(turn)) },
  download: { play: ({ teacher, week }) => teacher.download(week) },
  regrade: {
    async play({ teacher, week }) {
      await teacher.grade(week);
      await regradeElsewhere(teacher, week);
    },
  },
  'commit a comment': {
    needs: [(week, student) => week.school.platform === 'git' && !!week.findUpload(student)],
    play: ({ week, student }) => week.commit(week.findUpload(student)!),
  },
  email: { play: (turn) => email(turn, writeCode(turn)) },
  "late work with a doctor's note": {
    // Only the first week can have a shared roster that has moved on.
    needs: [(week, student) => week.number === 1 && student.hasDoctorsNote],
    async play(turn) {
      const { teacher, week } = turn;
      await teacher.catchUp(week);
      passDeadline(week);
      await email(turn, writeCode(turn, true));
      await teacher.grade(week);
    },
  },
  'a teammate uploads the same code late': {
    needs: [hasTeammate, isUnmarked, isPenalizable],
    async play(turn) {
      const code = writeCode(turn, true);
      await submitAndCheck(turn, code);
      passDeadline(turn.week);
      await submitAndCheck(toTeammate(turn), code);
    },
  },
  'teammates upload different code': {
    needs: [hasTeammate, isUnmarked],
    async play(turn) {
      submit(turn);
      turn.week.nowMs += turn.pick([0.25, 1]) * dayMs;
      await submitAndCheck(toTeammate(turn), writeCode(turn, true));
    },
  },
  'upload a stub': {
    needs: [hasPoints, isUnmarked],
    async play(turn) {
      await turn.teacher.catchUp(turn.week);
      await submitAndCheck(turn, null);
    },
  },
  'email a stub': { needs: [hasPoints, isUnmarked], play: (turn) => email(turn, null) },
  'extend in the roster': {
    async play({ teacher, weeks, week, student, pick }) {
      const isPenalized = (one: Student) => weeks.some((each) => getTruePercent(each, one) % 100);
      (week.students.find(isPenalized) ?? student).extraDays += pick([1, 2]);
      for (const each of weeks) await teacher.applyRoster(each);
    },
  },
  'move the deadline': {
    play({ week, pick }) {
      week.dueMs += pick([-1, 1, 2]) * dayMs;
      week.writeAssignment();
    },
  },
  'change the worth': { needs: [(week, student) => !isUnmarked(week, student)], play: changeWorth },
  'switch rosters': {
    needs: [(week) => !week.school.sharesRoster],
    play({ week }) {
      week.usesPlatformRoster = !week.usesPlatformRoster;
      week.enteredTimes.clear();
      week.writeRoster();
    },
  },
  rename: { play: rename },
  'rename a team member and regrade': {
    needs: [hasTeammate, hasPoints, isUnmarked, isPenalizable],
    async play(turn) {
      const { teacher, week } = turn;
      rename(turn);
      await teacher.applyRoster(week);
      await teacher.download(week);
      await teacher.checkExport(week);
    },
  },
  'correct the student number': {
    play({ teacher, week, student }) {
      teacher.hasCorrectedRoster = true;
      student.number = String(Number(student.number) + 1000);
      week.writeRoster();
    },
  },
  'give points': { needs: [hasWork], play: (turn) => override(turn, 'points') },
  'give a percentage': { needs: [hasWork], play: (turn) => override(turn, 'percent') },
  'mark the team': {
    needs: [hasTeammate],
    play: markTeam,
  },
  'upload better work after a mark': {
    needs: [(week, student) => !isUnmarked(week, student)],
    play: (turn) => submitAndCheck(turn, writeCode(turn, true)),
  },
  'rename a team': {
    needs: [hasTeammate],
    async play({ teacher, week, student }) {
      week.teams.get(student)!.name += 'b';
      await teacher.applyRoster(week);
      await teacher.checkExport(week);
    },
  },
  'drop the class': { needs: [canDrop], play: dropClass },
  "a team's uploader drops the class": {
    needs: [canDrop, hasTeammate, isUploader],
    play: dropClass,
  },
  'the assistant marks': { needs: [hasWork], play: markCopy },
  'both mark': {
    needs: [hasWork],
    async play(turn) {
      await markCopy(turn);
      await override(turn, 'points');
    },
  },
  'the assistant marks out of the old worth': {
    needs: [hasWork],
    async play(turn) {
      await markCopy(turn);
      await changeWorth(turn);
      await merge(turn);
    },
  },
  merge: { play: merge },
  extend: {
    play: ({ teacher, week, student, pick }) => teacher.extend(week, student, pick([1, 3])),
  },
  'extend for the team': {
    needs: [hasTeammate],
    play: ({ teacher, week, student, pick }) => teacher.extendTeam(week, student, pick([1, 2, 4])),
  },
  'extend for a member, then around it for the team': {
    needs: [hasTeammate, isPenalizable],
    async play({ teacher, week, student }) {
      await teacher.extend(week, student, 3);
      for (const days of [2, 4, 1]) await teacher.extendTeam(week, student, days);
      await teacher.checkExport(week);
    },
  },
} satisfies Record<string, TermEvent>;

export type EventName = keyof typeof events;

/** Lists the weeks and students that an event can happen to. */
export function listOccasions(name: EventName, weeks: readonly Week[]) {
  const { needs = [] }: TermEvent = events[name];
  return weeks
    .flatMap((week) => week.students.map((student) => ({ week, student })))
    .filter(({ week, student }) => needs.every((holds) => holds(week, student)));
}

/** Returns code that nobody has uploaded this week. */
export function writeCode(turn: Turn, isCorrect = turn.pick([true, true, true, false])): Code {
  return { isCorrect, version: turn.week.uploads.length };
}

/** Uploads or commits code, or the untouched stub for `null`. */
export function submit(turn: Turn, code: Code | null = writeCode(turn), isEmailed = false): Upload {
  const { week, student, pick, teacher } = turn;
  // Nothing can reveal a wrong clock unless the upload also has a time from someone else.
  const clockErrorDays =
    isEmailed || week.school.platform === 'gradescope' ? pick([0, -40, 3, 400]) : 0;
  const upload = {
    student,
    serial: 600_000 + week.uploads.length,
    submittedMs: week.nowMs,
    packedMs: week.nowMs - 5 * 60_000 + clockErrorDays * dayMs,
    code,
    isEmailed,
  };
  week.uploads.push(upload);
  if (week.school.platform === 'git' && !isEmailed) week.commit(upload);
  const time = new Date(week.nowMs).toISOString();
  teacher.computer.log.push(`${student.first} submits ${JSON.stringify(code)} at ${time}`);
  week.nowMs += 10 * 60_000;
  return upload;
}

/** Only the computer's time zone differs from the last run, so no grade may change. */
export async function regradeElsewhere({ computer }: Teacher, { out }: Week): Promise<void> {
  await computer.run(['grade'], { out, students: [] });
}

async function submitAndCheck(turn: Turn, code: Code | null) {
  submit(turn, code);
  await turn.teacher.download(turn.week);
}

async function email(turn: Turn, code: Code | null) {
  const { teacher, week, student } = turn;
  const upload = submit(turn, code, true);
  const options = ['--submitted', new Date(upload.submittedMs).toISOString()];
  await teacher.adjust(week, 'add', student, week.pack(upload), ...options);
}

function passDeadline(week: Week) {
  week.nowMs = Math.max(week.nowMs, week.dueMs) + 1.25 * dayMs;
}

function toTeammate(turn: Turn): Turn {
  const { week, student, pick } = turn;
  return { ...turn, student: pick(week.getTeam(student).filter((one) => one !== student)) };
}

async function changeWorth({ teacher, week, pick }: Turn) {
  week.worth = pick([5, 10, 40].filter((points) => points !== week.worth));
  week.writeAssignment();
  await teacher.grade(week);
  await teacher.checkExport(week);
}

/** Moves a student to the other side of their teammates, by first name, last name and address. */
function rename({ teacher, weeks, week, student }: Turn) {
  const others = hasTeammate(week, student) ? week.getTeam(student) : week.students;
  const isFirst = others.every(({ last }) => student.last <= last);
  const { renames } = week.school;
  // Each new name sorts outside all the earlier ones.
  student.last = isFirst ? `Z${'z'.repeat(renames)}yl` : `A${'a'.repeat(renames)}alto`;
  student.prefix = isFirst ? `Z${'z'.repeat(renames)}oe ` : `A${'a'.repeat(renames)}aron `;
  student.email = `${student.last.toLowerCase()}@uni.example`;
  week.school.renames++;
  teacher.hasCorrectedRoster = true;
  for (const each of weeks) each.writeRoster();
}

async function dropClass({ teacher, weeks, week, student }: Turn) {
  for (const each of weeks) await teacher.catchUp(each);
  week.school.students.splice(week.school.students.indexOf(student), 1);
  teacher.hasCorrectedRoster = true;
  for (const each of weeks) {
    await teacher.applyRoster(each);
    await teacher.checkExport(each);
  }
}

async function override({ teacher, week, student, pick }: Turn, unit: Unit) {
  // The class can only tell which work is marked if it has that work.
  await teacher.catchUp(week);
  await teacher.mark(week, student, pick([30, 60]), unit);
}

async function markTeam({ teacher, week, student, pick }: Turn) {
  await teacher.catchUp(week);
  const unused = [20, 30, 60].filter((value) => value !== week.marks.findShared(student)?.value);
  await teacher.markTeam(week, student, pick(unused), pick(['points', 'percent']));
}

async function markCopy({ teacher, assistants, week, student, pick }: Turn) {
  if (!assistants.has(week)) assistants.set(week, new Assistant(teacher, week));
  await assistants.get(week)!.mark(student, pick([40, 70]));
}

async function merge({ assistants, week, pick }: Turn) {
  await assistants.get(week)?.merge(pick(['mine', 'theirs']));
}
