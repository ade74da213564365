// A model-based test of whole terms. Random events change the truth, and a teacher grades as the
// manual says. Whenever a command exits with 1, the teacher follows its advice. The term must end
// with the true grades, and no command may change an unrelated grade on the way. TERM_SEEDS selects
// other seeds, such as `7` or `1-100`. Each seed plays two terms, one of them all about a team.
import { expect, it, onTestFailed } from 'vitest';
import { reuseGradings } from '../../../../classroom/testing/reuse-gradings.ts';
import { createTempDir } from '../../../../learner/testing/temporary-course.ts';
import { seededRandom } from '../../../../libraries/kit/random.ts';
import { splitCases } from '../../../support/nightly.ts';
import { listSeeds } from '../../../support/seeds.ts';
import type { Assistant } from './assistant.ts';
import { Computer } from './computer.ts';
import {
  type EventName,
  events,
  listOccasions,
  regradeElsewhere,
  submit,
  writeCode,
} from './events.ts';
import { dayMs, type School, Week } from './school.ts';
import { Teacher } from './teacher.ts';
import type { Student } from './teams.ts';
import { getTrueTermGrade } from './true-grades.ts';
import type { Turn } from './turn.ts';

reuseGradings();

type Step = EventName | 'any';
type Term = Omit<Turn, 'week' | 'student'>;

/** The seeds from 1 to this one always run, and must find an occasion for the whole script. */
const sampleSize = 3;
/** A term's events. The order gives the later ones something to get wrong. */
const mixedScript: Step[] = [
  'a teammate uploads the same code late',
  'rename a team member and regrade',
  "late work with a doctor's note",
  'any',
  'upload a stub',
  'teammates upload different code',
  'extend for a member, then around it for the team',
  'any',
  'extend in the roster',
  'give points',
  'give a percentage',
  'any',
  'change the worth',
  'mark the team',
  'upload better work after a mark',
  'any',
  'any',
  'any',
];

const teamScript: Step[] = [
  'extend for the team',
  'teammates upload different code',
  'mark the team',
  'rename a team',
  'both mark',
  'upload better work after a mark',
  'merge',
  "a team's uploader drops the class",
  'any',
  'any',
];

/** Any eight seeds in a row have each platform with and without a shared roster. */
function createSchool(seed: number): School {
  const platform = (['gradescope', 'git', 'moodle', 'canvas'] as const)[seed % 4]!;
  // Only a repository keeps the attempts that were replaced before anyone downloaded them.
  const attempts = platform === 'git' && seed % 3 !== 2 ? 'best' : 'last';
  return {
    dir: createTempDir(),
    platform,
    attempts,
    sharesRoster: seed % 8 < 4,
    students: [],
    renames: 0,
  };
}

/** Dana joins in the second week. */
function createStudents(): Student[] {
  return ['Ada Abel', 'Ben Brandt', 'Cleo Costa', 'Dana Diaz', 'Emil Engel'].map((name, index) => {
    const [first = '', last = ''] = name.split(' ');
    const number = String(6_100_231 + 113 * index);
    const email = `${last.toLowerCase()}@uni.example`;
    const roles = { hasDoctorsNote: first === 'Ben', extraDays: 0 };
    return {
      index,
      prefix: '',
      first,
      last,
      number,
      email,
      firstWeek: first === 'Dana' ? 2 : 1,
      ...roles,
    };
  });
}

/** Emil starts in a team, and leaves the first upload to his partner. */
async function startWeek(term: Term, week: Week): Promise<void> {
  const { teacher, pick } = term;
  const uploaders = week.students.filter(({ first }) => first !== 'Emil');
  const partners = uploaders.filter(({ hasDoctorsNote }) => week.number > 1 || !hasDoctorsNote);
  const emil = week.students.find((one) => !uploaders.includes(one))!;
  const team = { name: 'Quorum 1' };
  week.teams.set(emil, team).set(pick(partners), team);
  if (pick([true, false])) await teacher.extend(week, pick(week.students.slice(2)), pick([1, 3]));
  for (const student of uploaders.slice(pick([0, 1]))) {
    const turn = { ...term, week, student };
    // Late work must improve on this, or the doctor's note wouldn't matter.
    submit(turn, writeCode(turn, student.hasDoctorsNote ? false : undefined));
  }
  week.usesPlatformRoster = !week.school.sharesRoster && pick([true, false]);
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

/** Plays the script, and returns the events that had no occasion. */
async function playScript(term: Term, script: readonly Step[]): Promise<EventName[]> {
  const { teacher, weeks, pick } = term;
  const isPossible = (name: EventName) => listOccasions(name, weeks).length > 0;
  const skipped: EventName[] = [];
  for (const step of script) {
    const name =
      step === 'any' ? pick((Object.keys(events) as EventName[]).filter(isPossible)) : step;
    if (!isPossible(name)) {
      skipped.push(name);
      continue;
    }
    const { week, student } = pick(listOccasions(name, weeks));
    week.nowMs += pick([0.25, 0.5, 1]) * dayMs;
    const time = new Date(week.nowMs).toISOString();
    teacher.computer.log.push(`# ${time}, week ${week.number}, ${student.first}: ${name}`);
    await events[name].play({ ...term, week, student });
  }
  return skipped;
}

/** Plays a term, checks its grades, and returns the events that had no occasion. */
async function playTerm(seed: number, script: readonly Step[], weekNumbers: readonly number[]) {
  const random = seededRandom(seed);
  const pick: Turn['pick'] = (items) => items[random.intn(items.length)]!;
  const school = createSchool(seed);
  const students = createStudents();
  const computer = new Computer(school.dir, students);
  onTestFailed(() => console.log(computer.log.join('\n')));
  const teacher = new Teacher(computer, students);
  const weeks = weekNumbers.map((number) => new Week(school, number));
  const term = { teacher, weeks, pick, assistants: new Map<Week, Assistant>() };

  for (const week of weeks) {
    const enrolled = students.filter(({ firstWeek }) => firstWeek <= week.number);
    school.students.push(...enrolled.filter((one) => !school.students.includes(one)));
    await startWeek(term, week);
  }
  const skipped = await playScript(term, script);
  for (const week of weeks) await teacher.catchUp(week);
  for (const assistant of term.assistants.values()) await assistant.merge(pick(['mine', 'theirs']));

  const rows = await teacher.finishTerm(weeks);
  const grades = rows.map(({ name, total }) => [
    students.find(({ first }) => name.includes(first))?.first,
    total,
  ]);
  const remaining = students.filter((one) => school.students.includes(one));
  expect(grades.sort()).toEqual(remaining.map((one) => [one.first, getTrueTermGrade(weeks, one)]));
  return skipped;
}

// Any four seeds in a row cover every platform.
const seeds = listSeeds('TERM_SEEDS', '1-12');

for (const [seed, options] of splitCases(seeds, sampleSize))
  it(`ends a term with the true grades, with seed ${seed}`, options, async () => {
    const skipped = await playTerm(seed, mixedScript, [1, 2]);
    if (seed <= sampleSize) expect(skipped).toEqual([]);
  });

for (const [seed, options] of splitCases(seeds, 1))
  it(`ends a team's week with the true grades, with seed ${seed}`, options, async () => {
    const skipped = await playTerm(seed, teamScript, [2]);
    if (seed === 1) expect(skipped).toEqual([]);
  });
