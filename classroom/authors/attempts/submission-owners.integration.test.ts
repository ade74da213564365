import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { Answers } from '../../inputs/assignment/answers.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { writeFiles, writeZip } from '../../testing/write-archives.ts';
import { getStub } from '../../uploads/unpacking/exercise-files/stubs.ts';
import type { GroupMeaning } from './class-submissions.ts';

const catalog = readCatalog(courseRoot);
const rules = JSON.stringify({ title: 'Week 1', exercises: ['etcd/lease'] });
const roster = 'id,name\nada,Ada Abel\nben,Ben Brandt\ncleo,Cleo Chen\ndev,Dev Desai';

let root: string;
let dir: string;
let course: CourseClass;
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'whose work '));
  dir = join(root, 'in');
  course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
});
afterEach(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

/** Writes each `path=text` as a file, and any other path as an empty folder. */
function writePaths(paths: readonly string[]): void {
  for (const [path, text] of paths.map((spec) => spec.split('='))) {
    if (text === undefined) mkdirSync(join(dir, path!), { recursive: true });
    else writeFiles(dir, { [path!]: text });
  }
}

interface Options {
  readonly hasRoster?: boolean;
  readonly answers?: Record<string, string>;
  readonly groups?: GroupMeaning;
  readonly authorAnswers?: [string, string][];
}

/**
 * Enrolls the class. `graded` has each row's id and graded file content, with `0` for no submission
 * and `?` for no grade.
 */
async function enroll({ hasRoster = true, answers, groups, authorAnswers }: Options = {}) {
  const findings = await course.enroll(
    dir,
    parseAssignment(rules, 'a.json', catalog),
    hasRoster ? parseRoster(roster, 'roster.csv') : null,
    [],
    groups,
    new Answers(answers),
    { authorAnswers },
  );
  const { rows } = await course.gradebook();
  const graded = await Promise.all(
    rows.map(async ({ learner, cells }) => {
      const { held, job, status } = cells[0]!;
      if (held || status === 'not-gradable') return `${learner.id}:?`;
      return `${learner.id}:${job ? await course.readSubmittedFile(job) : 0}`;
    }),
  );
  const reported = [...findings.questions, ...findings.notGraded].map(({ text }) => text);
  return { graded: graded.sort().join(' '), reported: [...reported, ...findings.notMatched] };
}

const pairs = (first: string, second: string) => [
  `${first}/Abel_Ada_ada_9001/lease.ts=A`,
  `${first}/Brandt_Ben_ben_9002`,
  `${second}/Chen_Cleo_cleo_9003/lease.ts=C`,
  `${second}/Desai_Dev_dev_9004`,
];
const shared = { graded: 'ada:A ben:A cleo:C dev:C', reported: [] };
const separate = { graded: 'ada:A ben:0 cleo:C dev:0', reported: [] };

describe('team folders', () => {
  describe.each([true, false])('with a roster: %s', (hasRoster) => {
    it.each([
      ['Team 1', 'Team 2'],
      ['Week 1/Abgaben/Team 4711', 'Week 1/Abgaben/Team 4712'],
      ['export/CS101/Gruppe 3', 'export/CS101/Gruppe 4'],
      ['作业/第1组', '作业/第2组'],
      ['Week 1/Tutorial A/Team 1', 'Week 1/Tutorial B/Team 1'],
    ])('the members of %s share their work', async (first, second) => {
      writePaths(pairs(first, second));
      expect(await enroll({ hasRoster })).toEqual(shared);
    });

    it('work next to empty member folders counts for the members', async () => {
      writePaths(pairs('Team 1', 'Team 2').map((path) => path.replace(/\/lease.*/, '')));
      writePaths(['Team 1/lease.ts=A', 'Team 2/etcd/lease.ts=C', 'Team 2/Bericht.pdf=\0']);
      expect(await enroll({ hasRoster })).toEqual(shared);
    });
  });

  it.each(['Tutorial ', 'Übungsgruppe ', 'Tutorial group ', 'Section ', '计科班'])(
    'the students in "%s1" don\'t share their work',
    async (name) => {
      writePaths(pairs(`Week 1/${name}1`, `Week 1/${name}2`));
      expect(await enroll()).toEqual(separate);
    },
  );

  it("a group in which several students submit isn't a team, even if the files are identical", async () => {
    writePaths(['ada/lease.ts=A', 'ben/lease.ts=A', 'cleo'].map((path) => `Group 1/${path}`));
    writePaths(['Group 2/dev/lease.ts=D']);
    expect(await enroll()).toEqual({ graded: 'ada:A ben:A cleo:0 dev:D', reported: [] });
  });

  it.each(['Week 1', 'Teams'])(
    'a folder named "%s" that wraps the whole class isn\'t a team',
    async (name) => {
      writePaths([`${name}/ada/lease.ts=A`, `${name}/ben`]);
      expect(await enroll()).toEqual({ graded: 'ada:A ben:0 cleo:0 dev:0', reported: [] });
    },
  );

  it('finds a single team, even next to students who work alone', async () => {
    writePaths(['Week 1/Team 1/ada/lease.ts=A', 'Week 1/Team 1/ben']);
    expect(await enroll()).toEqual({ graded: 'ada:A ben:A cleo:0 dev:0', reported: [] });
    writePaths(['Week 1/cleo/lease.ts=C']);
    expect(await enroll()).toEqual({ graded: 'ada:A ben:A cleo:C dev:0', reported: [] });
  });

  it("finds the members from their folders when there's no roster", async () => {
    writePaths(['Team 1/ada/lease.ts=A', 'Team 1/ben', 'Team 2/cleo/lease.ts=C', 'Team 2/dev']);
    expect(await enroll({ hasRoster: false })).toEqual(shared);
  });

  it('finds the members in the name of a team folder', async () => {
    writePaths([
      'Team 1 - Ada Abel, Ben Brandt/lease.ts=A',
      'Gruppe 2 Cleo Chen & Dev Desai/lease.ts=C',
    ]);
    expect(await enroll()).toEqual(shared);
  });

  it("matches Moodle folders that have the group before each member's name", async () => {
    const folder = (name: string, id: number) => `${name}_${id}_assignsubmission_file_/lease.ts`;
    writePaths([`${folder('Group A-Ada Abel', 1)}=A`, `${folder('Group B-Cleo Chen', 2)}=C`]);
    expect(await enroll()).toEqual(separate);
  });

  it('asks about folders with unclear names, and accepts either answer', async () => {
    writePaths(pairs('Otters', 'Pandas'));
    expect(await enroll()).toEqual({
      graded: 'ada:A ben:? cleo:C dev:?',
      reported: [expect.stringContaining('"Otters" (no work from Ben Brandt)')],
    });
    expect(await enroll({ answers: { folders: 'teams' } })).toEqual(shared);
    expect(await enroll({ answers: { folders: 'ignore' } })).toEqual(separate);
    expect(await enroll({ groups: 'teams' })).toEqual(shared);
  });

  it('asks about a team whose members submitted different work', async () => {
    writePaths([...pairs('Team 1', 'Team 2'), 'Team 1/Brandt_Ben_ben_9002/lease.ts=B']);
    expect(await enroll()).toEqual({
      graded: 'ada:? ben:? cleo:C dev:C',
      reported: [expect.stringContaining('"Team 1" (separate submissions)')],
    });
  });
});

describe('an answer that names a student', () => {
  it('assigns an unmatched entry', async () => {
    writePaths(['ada/lease.ts=A', 'k8s-otter/lease.ts=B']);
    expect(await enroll({ answers: { 'k8s-otter': 'Ben Brandt' } })).toEqual({
      graded: 'ada:A ben:B cleo:0 dev:0',
      reported: [],
    });
  });

  it("outranks the entry's name, even in a later run", async () => {
    writePaths(['ada/lease.ts=A', 'cleo/lease.ts=B']);
    await enroll();
    expect((await enroll({ answers: { cleo: 'ben' } })).graded).toBe('ada:A ben:B cleo:0 dev:0');
  });

  it('is rejected if another one splits the same submission', async () => {
    writePaths(['x_41001_900_lease.ts=A', 'x_41001_901_watch.ts=B']);
    const answers = { 'x_41001_900_lease.ts': 'ada', 'x_41001_901_watch.ts': 'ben' };
    await expect(enroll({ answers })).rejects.toThrow('Ada Abel (ada) and to Ben Brandt (ben)');
  });
});

describe('a student with only stubs', () => {
  const stub = getStub(catalog.find(({ id }) => id === 'etcd/lease')!).text;
  const getAda = async (options?: Options) => (await enroll(options)).graded.split(' ben:')[0];
  beforeEach(() => writeFiles(dir, { 'ada/lease.ts': stub, 'ben/lease.ts': 'B' }));

  it('gets no zero until the teacher says whose the unmatched work is', async () => {
    writePaths(['otter77/lease.ts=A']);
    expect(await enroll()).toEqual({
      graded: 'ada:? ben:B cleo:0 dev:0 otter77:A',
      reported: [expect.stringMatching(/^Whose work is "otter77".*: Ada Abel \(ada\)\.$/)],
    });
    expect(await enroll({ answers: { otter77: 'ada' } })).toEqual({
      graded: 'ada:A ben:B cleo:0 dev:0',
      reported: [],
    });
  });

  it.each([
    ['has only stubs too', { 'otter77/lease.ts': stub }],
    [
      'is from someone that the platform names',
      { 'Zoe Zink_7_assignsubmission_file_/lease.ts': 'Z' },
    ],
  ])('raises no question if the unmatched entry %s', async (_, files) => {
    writeFiles(dir, files);
    expect((await enroll()).reported).toEqual([]);
  });

  it("doesn't replace a teammate's work", async () => {
    const teams = parseRoster('id,team\nada,Red\nben,Red', 'roster.csv');
    await course.enroll(dir, parseAssignment(rules, 'a.json', catalog), teams, [], 'teams');
    const cells = (await course.gradebook()).rows.map(({ cells }) => cells[0]!);
    expect(cells.filter(({ held, isStub }) => held || isStub)).toEqual([]);
  });

  it("gets no zero if a classmate's work names them", async () => {
    writePaths(['ben/lease.ts=// By Ada Abel and Ben Brandt']);
    expect(await getAda()).toBe('ada:?');
    expect(await getAda({ authorAnswers: [['ben', 'named']] })).toContain('By Ada');
  });
});

describe('a download that looks like a single entry', () => {
  it("gives no one a zero if it's the only entry", async () => {
    writePaths(['export/a1/lease.ts=A', 'export/b2/lease.ts=B']);
    expect((await enroll()).graded).toBe('ada:? ben:? cleo:? dev:? export:?');
  });

  it('gives no zero to the students named inside it', async () => {
    writePaths(['dev/lease.ts=D']);
    await writeZip(join(dir, 'rest.zip'), { 'ada/lease.ts': 'A', 'Ben Brandt/lease.ts': 'B' });
    const { graded, reported } = await enroll();
    expect(graded).toBe('ada:? ben:? cleo:0 dev:D rest:?');
    expect(reported.at(-1)).toContain("rest.zip may contain several students' work");
  });

  it("is opened without a roster if it's named after the assignment", async () => {
    writePaths(['Week 1/ada/lease.ts=A', 'Week 1/ben/lease.ts=B']);
    expect(await enroll({ hasRoster: false })).toEqual({ graded: 'ada:A ben:B', reported: [] });
  });
});

describe("a document next to a student's submission", () => {
  it.each([
    'Ada Abel - Reflection.docx',
    'Ada Abel Reflection.docx',
    'Ada Abel.pdf',
    'ada.png',
    'Abel_essay.odt',
    'Ada Abel - notes.txt',
    'Ada Abel - Reflection.gdoc',
  ])('%s is attached to the student and raises no question', async (name) => {
    writePaths(['lease - Ada Abel.ts=A', 'lease - Ben Brandt.ts=B', `${name}=My thoughts`]);
    expect(await enroll()).toEqual({ graded: 'ada:A ben:B cleo:0 dev:0', reported: [] });
  });

  it('is matched by a Chinese name that runs into the next word', async () => {
    writePaths(['王五/lease.ts=A', '王五实验报告.docx=\0']);
    expect(await enroll({ hasRoster: false })).toEqual({ graded: '王五:A', reported: [] });
  });

  it("gets no owner and no row if it's the teacher's handout", async () => {
    writePaths(['ada/lease.ts=A', 'cleo/lease.ts=C', 'Week 1 instructions.pdf=\0']);
    expect(await enroll()).toEqual(separate);
  });

  it('gets no row of its own without a roster', async () => {
    writePaths(['ada/lease.ts=A', 'ben/lease.ts=B', 'ada - Reflection.docx=\0']);
    expect(await enroll({ hasRoster: false })).toEqual({ graded: 'ada:A ben:B', reported: [] });
  });

  it("is reported if it's all that the student submitted", async () => {
    writePaths(['ada/lease.ts=A', 'Ben Brandt - Reflection.docx=\0', 'Ben Brandt - photo.jpg=\0']);
    expect(await enroll()).toEqual({
      graded: 'ada:A ben:? cleo:0 dev:0',
      reported: [expect.stringMatching(/^Ben Brandt \(ben\), .*Ask for the \.ts files/)],
    });
  });
});
