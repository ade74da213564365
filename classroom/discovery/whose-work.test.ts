import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { Answers } from '../assignment/answers.ts';
import { parseAssignment } from '../assignment/assignment.ts';
import { parseRoster } from '../assignment/roster.ts';
import { CourseClass } from '../class.ts';
import { writeFiles, writeZip } from '../testing/made-archives.ts';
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
  course = await CourseClass.begin(join(root, 'out'), catalog);
});
afterEach(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

/** Writes `path=text` as a file, and any other path as an empty folder. */
function write(paths: readonly string[]): void {
  for (const [path, text] of paths.map((one) => one.split('=')))
    if (text === undefined) mkdirSync(join(dir, path!), { recursive: true });
    else writeFiles(dir, { [path!]: text });
}

interface Options {
  readonly hasRoster?: boolean;
  readonly answers?: Record<string, string>;
  readonly groups?: GroupMeaning;
}

/** `graded` has each row's id and the text that counts: `0` for no submission, `?` for no grade. */
async function enroll({ hasRoster = true, answers, groups }: Options = {}) {
  const found = await course.enroll(
    dir,
    parseAssignment(rules, 'a.json', catalog),
    hasRoster ? parseRoster(roster, 'roster.csv') : null,
    [],
    groups,
    new Answers(answers),
  );
  const { rows } = await course.gradebook();
  const graded = await Promise.all(
    rows.map(async ({ learner, cells }) => {
      const { held, job, status } = cells[0]!;
      if (held || status === 'not-gradable') return `${learner.id}:?`;
      return `${learner.id}:${job ? await course.readHandedIn(job) : 0}`;
    }),
  );
  const reported = [...found.questions, ...found.notGraded].map(({ text }) => text);
  return { graded: graded.sort().join(' '), reported: [...reported, ...found.notMatched] };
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
      write(pairs(first, second));
      expect(await enroll({ hasRoster })).toEqual(shared);
    });

    it('work beside empty member folders counts for the members', async () => {
      write(pairs('Team 1', 'Team 2').map((path) => path.replace(/\/lease.*/, '')));
      write(['Team 1/lease.ts=A', 'Team 2/etcd/lease.ts=C', 'Team 2/Bericht.pdf=\0']);
      expect(await enroll({ hasRoster })).toEqual(shared);
    });
  });

  it.each(['Tutorial ', 'Übungsgruppe ', 'Tutorial group ', 'Section ', '计科班'])(
    'the learners in "%s1" do not share their work',
    async (name) => {
      write(pairs(`Week 1/${name}1`, `Week 1/${name}2`));
      expect(await enroll()).toEqual(separate);
    },
  );

  it('groups in which several learners submit are not teams, even if the files are equal', async () => {
    write(['ada/lease.ts=A', 'ben/lease.ts=A', 'cleo'].map((path) => `Group 1/${path}`));
    write(['Group 2/dev/lease.ts=D']);
    expect(await enroll()).toEqual({ graded: 'ada:A ben:A cleo:0 dev:D', reported: [] });
  });

  it.each(['Week 1', 'Teams'])('a folder "%s" around the class is not a team', async (name) => {
    write([`${name}/ada/lease.ts=A`, `${name}/ben`]);
    expect(await enroll()).toEqual({ graded: 'ada:A ben:0 cleo:0 dev:0', reported: [] });
  });

  it('finds a single team, also beside learners who work alone', async () => {
    write(['Week 1/Team 1/ada/lease.ts=A', 'Week 1/Team 1/ben']);
    expect(await enroll()).toEqual({ graded: 'ada:A ben:A cleo:0 dev:0', reported: [] });
    write(['Week 1/cleo/lease.ts=C']);
    expect(await enroll()).toEqual({ graded: 'ada:A ben:A cleo:C dev:0', reported: [] });
  });

  it('finds the members by their folders alone without a roster', async () => {
    write(['Team 1/ada/lease.ts=A', 'Team 1/ben', 'Team 2/cleo/lease.ts=C', 'Team 2/dev']);
    expect(await enroll({ hasRoster: false })).toEqual(shared);
  });

  it("finds the members in the name of a team's folder", async () => {
    write([
      'Team 1 - Ada Abel, Ben Brandt/lease.ts=A',
      'Gruppe 2 Cleo Chen & Dev Desai/lease.ts=C',
    ]);
    expect(await enroll()).toEqual(shared);
  });

  it("matches Moodle's folders, which have the group before each member's name", async () => {
    const folder = (name: string, id: number) => `${name}_${id}_assignsubmission_file_/lease.ts`;
    write([`${folder('Group A-Ada Abel', 1)}=A`, `${folder('Group B-Cleo Chen', 2)}=C`]);
    expect(await enroll()).toEqual(separate);
  });

  it('asks about folders with unclear names, and accepts each answer', async () => {
    write(pairs('Otters', 'Pandas'));
    expect(await enroll()).toEqual({
      graded: 'ada:A ben:? cleo:C dev:?',
      reported: [expect.stringContaining('"Otters" (no work from Ben Brandt)')],
    });
    expect(await enroll({ answers: { folders: 'teams' } })).toEqual(shared);
    expect(await enroll({ answers: { folders: 'ignore' } })).toEqual(separate);
    expect(await enroll({ groups: 'teams' })).toEqual(shared);
  });

  it('asks about a team whose members submitted different work', async () => {
    write([...pairs('Team 1', 'Team 2'), 'Team 1/Brandt_Ben_ben_9002/lease.ts=B']);
    expect(await enroll()).toEqual({
      graded: 'ada:? ben:? cleo:C dev:C',
      reported: [expect.stringContaining('"Team 1" (separate submissions)')],
    });
  });
});

describe('a download that looks like one entry', () => {
  it('gives nobody a zero if it is the only entry', async () => {
    write(['export/a1/lease.ts=A', 'export/b2/lease.ts=B']);
    expect((await enroll()).graded).toBe('ada:? ben:? cleo:? dev:? export:?');
  });

  it('gives no zero to the learners who are named inside it', async () => {
    write(['dev/lease.ts=D']);
    await writeZip(join(dir, 'rest.zip'), { 'ada/lease.ts': 'A', 'Ben Brandt/lease.ts': 'B' });
    const { graded, reported } = await enroll();
    expect(graded).toBe('ada:? ben:? cleo:0 dev:D rest:?');
    expect(reported.at(-1)).toContain("rest.zip may contain several students' work");
  });

  it('is opened without a roster if it is named for the assignment', async () => {
    write(['Week 1/ada/lease.ts=A', 'Week 1/ben/lease.ts=B']);
    expect(await enroll({ hasRoster: false })).toEqual({ graded: 'ada:A ben:B', reported: [] });
  });
});

describe("a learner's own document", () => {
  it.each([
    'Ada Abel - Reflection.docx',
    'Ada Abel Reflection.docx',
    'Ada Abel.pdf',
    'ada.png',
    'Abel_essay.odt',
    'Ada Abel - notes.txt',
    'Ada Abel - Reflection.gdoc',
  ])('%s belongs to the learner and raises no question', async (name) => {
    write(['lease - Ada Abel.ts=A', 'lease - Ben Brandt.ts=B', `${name}=My thoughts`]);
    expect(await enroll()).toEqual({ graded: 'ada:A ben:B cleo:0 dev:0', reported: [] });
  });

  it('is found by a Chinese name that runs into the next word', async () => {
    write(['王五/lease.ts=A', '王五实验报告.docx=\0']);
    expect(await enroll({ hasRoster: false })).toEqual({ graded: '王五:A', reported: [] });
  });

  it("is not the teacher's handout, which gets no row either", async () => {
    write(['ada/lease.ts=A', 'cleo/lease.ts=C', 'Week 1 instructions.pdf=\0']);
    expect(await enroll()).toEqual(separate);
  });

  it('gets no row without a roster', async () => {
    write(['ada/lease.ts=A', 'ben/lease.ts=B', 'ada - Reflection.docx=\0']);
    expect(await enroll({ hasRoster: false })).toEqual({ graded: 'ada:A ben:B', reported: [] });
  });

  it('is reported if it is all that the learner submitted', async () => {
    write(['ada/lease.ts=A', 'Ben Brandt - Reflection.docx=\0', 'Ben Brandt - photo.jpg=\0']);
    expect(await enroll()).toEqual({
      graded: 'ada:A ben:? cleo:0 dev:0',
      reported: [expect.stringMatching(/^Ben Brandt \(ben\), .*Ask for the \.ts files/)],
    });
  });
});
