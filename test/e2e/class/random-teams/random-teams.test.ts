// Plays random weeks of teamwork through the real commands, and judges every grade after every
// command by who really wrote each upload. A grade must be right or held, with the one exception in
// `exemption.ts`, and true answers must clear every hold. TEAM_SEEDS selects other seeds, such as
// `7` or `1-100`.
import { expect, it } from 'vitest';
import { reuseGradings } from '../../../../classroom/testing/reuse-gradings.ts';
import { createTempDir } from '../../../../learner/testing/temporary-course.ts';
import { seededRandom } from '../../../../libraries/kit/random.ts';
import { nightly } from '../../../support/nightly.ts';
import { listSeeds } from '../../../support/seeds.ts';
import { Desk } from './desk.ts';
import {
  type EventName,
  events,
  give,
  listTeams,
  shuffleTeams,
  signatureKinds,
  submit,
} from './events.ts';
import { formatSeating, type Picker, type Seating, type Team, Week } from './school.ts';
import { Tally } from './tally.ts';
import { Teacher } from './teacher.ts';

reuseGradings();

/** These always run. Together they bring about every event and situation. */
const sampleSeeds = [1, 6, 12, 18];
const weeksPerSeed = 2;
const eventsPerWeek = 12;
const eventNames = Object.keys(events) as EventName[];
/** Moves come up more often than the rest, because they're what the rules are for. */
const weightedEvents: EventName[] = [
  ...eventNames,
  'a sender moves',
  'a sender moves',
  'another member moves',
  'the roster is corrected',
  "a team's points",
];

/** Eight students in three teams, which may all be the first of their sections. */
function createSeating(hasSections: boolean): Seating {
  const names = [
    'Ada Abel',
    'Ben Brandt',
    'Cleo Costa',
    'Dana Diaz',
    'Emil Engel',
    'Finn Frey',
    'Gita Gupta',
    'Hugo Horn',
  ];
  const labels = hasSections
    ? ['Monday', 'Tuesday', 'Friday'].map((section) => ({ name: 'Team 1', section }))
    : ['Otters', 'Pandas', 'Tigers'].map((name) => ({ name }));
  const teams: Team[] = labels.map((label, index) => ({ ...label, account: 901 + index }));
  return new Map(
    names.map((name, index) => [
      { name, account: 4401 + index, id: String(6_100_231 + 113 * index) },
      teams[Math.floor(index / 3)],
    ]),
  );
}

/** The rosters that a week may be graded with first. */
const firstRosters = {
  'a correct roster': ({ seating }) => seating,
  "a roster with next week's teams": ({ seating }, pick) => shuffleTeams({ pick }, seating),
  'a roster with a typo': ({ seating, students, teams }, pick) => {
    const student = pick(students);
    const name = `${seating.get(student)?.name.slice(0, -1) ?? 'Lion'}z`;
    const misspelled = { ...seating.get(student), name, account: 900 };
    return new Map([...seating, [student, pick([...teams, misspelled, undefined])]]);
  },
} satisfies Record<string, (week: Week, pick: Picker) => Seating>;

/** Draws events from the deck. One that has no occasion yet stays in it. */
async function playEvents(teacher: Teacher, deck: EventName[]): Promise<void> {
  const { desk, tally, pick } = teacher;
  for (let played = 0; played < eventsPerWeek;) {
    // An upload is always possible, so the week can go on.
    if (!deck.includes('an upload and a download')) deck.push('an upload and a download');
    const name = pick(deck);
    const index = desk.log.push(`## ${name}`) - 1;
    if ((await events[name](teacher)) === false) {
      desk.log.splice(index, 1);
      continue;
    }
    deck.splice(deck.indexOf(name), 1);
    tally.count(name);
    played++;
  }
}

async function playWeek(week: Week, desk: Desk, tally: Tally, pick: Picker, deck: EventName[]) {
  const { rules, seating } = week;
  desk.log.push(`# Week ${week.number}, ${JSON.stringify(rules)}: ${formatSeating(seating)}`);
  const kind = pick([
    ...(Object.keys(firstRosters) as (keyof typeof firstRosters)[]),
    'a correct roster',
  ]);
  const teacher = new Teacher(week, desk, tally, pick, firstRosters[kind](week, pick));
  tally.count(kind);
  tally.count(
    rules.isIndividual
      ? 'an individual week'
      : `a week in which the ${rules.attempts} attempt counts`,
  );
  if (
    pick([true, false, false]) &&
    (await give(teacher, 'extension', listTeams(teacher))) !== false
  ) {
    tally.count('an extension before grading');
    await events['another member moves'](teacher);
  }
  for (const student of week.students) {
    const isFirstInTeam = week.listCoworkers(student)[0] === student;
    if (isFirstInTeam && pick([true, true, true, true, false]))
      submit(teacher, pick(week.listCoworkers(student)));
    else if (isFirstInTeam) tally.count('absent students');
  }
  if (week.waiting.length === 0) submit(teacher, pick(week.students));
  await teacher.download();
  await playEvents(teacher, deck);
  desk.log.push('## The week ends');
  await teacher.merge();
  await teacher.grade([], 'current', false);
  tally.count('weeks');
}

async function playSeed(seed: number, tally: Tally): Promise<void> {
  const random = seededRandom(seed);
  const pick: Picker = (items) => items[random.intn(items.length)]!;
  const desk = new Desk(createTempDir());
  const deck = [...weightedEvents];
  let seating = createSeating(seed % 4 === 0);
  try {
    for (let number = 1; number <= weeksPerSeed; number++) {
      const rules = {
        attempts: pick(['best', 'last']),
        delivery: pick(['folder', 'download', 'Canvas download', 'Moodle download']),
        isIndividual: number > 1 && pick([true, false, false, false]),
      };
      const week = new Week(number, rules, shuffleTeams({ pick }, seating), seating);
      await playWeek(week, desk, tally, pick, deck);
      seating = week.seating;
    }
  } catch (cause) {
    console.log(desk.log.join('\n'));
    throw new Error(`With TEAM_SEEDS=${seed}: ${(cause as Error).message}`, { cause });
  }
}

/** Besides the events, the sample has to bring about each of these. */
const situations = [
  ...Object.keys(firstRosters),
  ...signatureKinds.map((kind) => `an upload with ${kind}`),
  "an upload under a student's name",
  "an upload under a team's name",
  'a replaced file in a folder',
  'a replaced file in a download',
  'a replaced file in a Moodle download',
  'a resubmission in a Canvas download',
  'an ignored upload',
  'a question about an email',
  'predicted totals',
  'a week in which the best attempt counts',
  'a week in which the last attempt counts',
  'an individual week',
  'absent students',
  'an extension before grading',
  'held grades',
  'the answer --groups teams',
  'the answer --groups sections',
  'the answer teams=per-section',
  'the answer roster=current',
  'the answer roster=saved',
  'an offered answer',
  'an answer that lists students',
  'an answer for all uploads',
  'an answer about points',
];

const sampleTally = new Tally();
const sampleRuns = new Map<number, Promise<void>>();

function playSample(seed: number): Promise<void> {
  return sampleRuns.getOrInsertComputed(seed, () => playSeed(seed, sampleTally));
}

it.each(sampleSeeds)('gives every grade rightly or holds it, in sample %i', async (seed) => {
  const rightBefore = sampleTally.get('right grades');
  await playSample(seed);
  expect(sampleTally.get('right grades')).toBeGreaterThan(rightBefore);
});

it('has every kind of event in its samples', async () => {
  for (const seed of sampleSeeds) await playSample(seed);
  const tally = sampleTally;
  expect([...eventNames, ...situations].filter((name) => tally.get(name) === 0)).toEqual([]);
  // Neither holding nor exempting may be how most grades pass.
  const others = tally.get('held grades') + tally.get('wrong but exempt grades');
  expect(tally.get('right grades')).toBeGreaterThan(others);
});

for (const seed of listSeeds('TEAM_SEEDS', '1-30'))
  it(`gives every grade rightly or holds it, with seed ${seed}`, nightly, async () => {
    const tally = new Tally();
    await playSeed(seed, tally);
    expect(tally.get('right grades')).toBeGreaterThan(0);
  });
