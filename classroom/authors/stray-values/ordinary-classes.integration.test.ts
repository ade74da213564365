// What platforms and the course itself write must not raise questions.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { Answers, type StoredAnswers } from '../../inputs/assignment/answers.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { writeFiles, writeZip } from '../../testing/write-archives.ts';
import { getStub } from '../../uploads/unpacking/exercise-files/stubs.ts';
import type { GroupMeaning } from '../attempts/class-submissions.ts';
import { listLatePenalties } from '../attempts/grade-issues.ts';
import { resolveSubmissionTimes } from '../attempts/resolve-submission-times.ts';
import { discoverSubmissions } from '../read-class/discover-submissions.ts';
import { listFindings } from '../read-class/findings.ts';

type Files = Record<string, string>;

const catalog = readCatalog(courseRoot);
const rules = {
  exercises: ['etcd/lease', 'etcd/watch'],
  due: '2020-12-13T23:59:00Z',
  late: { percentPerDay: 10 },
};
const assignment = parseAssignment(JSON.stringify(rules), 'a.json', catalog);
const root = mkdtempSync(join(tmpdir(), 'ordinary '));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function createFolder(files: Files): string {
  const dir = mkdtempSync(join(root, 'in'));
  writeFiles(dir, files);
  return dir;
}

/** Returns the offered answers, and each student's late penalty, or null if they have no work. */
async function importClass(
  dir: string,
  csv: string,
  given: StoredAnswers = {},
  groups?: GroupMeaning,
) {
  const answers = new Answers(given);
  const roster = parseRoster(csv, 'roster.csv', { timeZone: 'UTC', title: 'Week 1' }, answers);
  const input = {
    dir,
    roster,
    answers,
    groups,
    catalog,
    timeZone: 'UTC',
    trees: join(root, 'trees'),
  };
  const found = resolveSubmissionTimes(await discoverSubmissions(input, assignment), assignment);
  const { questions, notes } = listFindings(found, assignment);
  answers.rejectUnused(new Answers());
  return {
    offers: questions.flatMap(
      ({ remedy }) => remedy.match(/(?<=--answer ').*(?=' {2})/g) ?? remedy,
    ),
    penalties: found.learners.map((one) => listLatePenalties(one, assignment).at(-1) ?? null),
    notes: notes.join('\n'),
    learners: found.learners,
  };
}

describe("Canvas's list of groups", () => {
  const roster = `name,canvas_user_id,login_id,group_name,canvas_group_id
Ada Abel,481,aabel,Pair 1,7710
Ben Berg,482,bberg,Pair 1,7710
Cora Cruz,483,ccruz,Pair 2,7711
Dan Dorn,484,ddorn,Pair 2,7711`;
  const pairs = createFolder({ 'pair1_481_9001_lease.ts': 'a', 'pair2_484_9002_lease.ts': 'd' });
  const shared = { offers: [], penalties: [0, 0, 0, 0] };

  it.each<StoredAnswers>([{}, { group_name: 'team' }])(
    'forms teams with the answers %j',
    async (answers) => {
      expect(await importClass(pairs, roster, answers)).toMatchObject(shared);
    },
  );

  it('offers an answer that works if the column has another name', async () => {
    const renamed = roster.replace('group_name', 'Project');
    expect((await importClass(pairs, renamed)).offers).toEqual(['Project=team', 'Project=ignore']);
    expect(await importClass(pairs, renamed, { Project: 'team' })).toMatchObject(shared);
  });

  it('forms no teams once the teacher has said so', async () => {
    const dir = createFolder({
      'abelada_481_9001_lease.ts': 'a',
      'dorndan_484_9002_lease.ts': 'd',
    });
    const alone = { offers: [], penalties: [0, null, null, 0] };
    const answers = { group_name: 'ignore', canvas_group_id: 'ignore' };
    expect(await importClass(dir, roster, answers)).toMatchObject(alone);
    expect(await importClass(dir, roster, {}, 'sections')).toMatchObject(alone);
  });
});

it.each([
  [',,', false],
  [',,Unknown', false],
  [',,On time', false],
  [',in hospital,', true],
  ['hospital,,', true],
  [',,withdrawn', true],
])("takes the cells %j in Sakai's grades.csv for a possible excuse: %s", async (cells, isAsked) => {
  const dir = createFolder({
    'Week 1/Abel, Ada(aabel)/Submission attachment(s)/lease.ts': 'a',
    'Week 1/Abel, Ada(aabel)/timestamp.txt': '20201212100000000',
    'Week 1/Berg, Ben(bberg)/Submission attachment(s)/lease.ts': 'b',
    'Week 1/Berg, Ben(bberg)/timestamp.txt': '20201215100000000',
    'Week 1/grades.csv': `Week 1,SCORE_GRADE_TYPE
""
Display ID,ID,Last Name,First Name,grade,Submission date,Late submission
aabel,aabel,Abel,Ada,,2020-12-12T10:00:00Z,On time
bberg,bberg,Berg,Ben,,2020-12-15T10:00:00Z,Late
ccruz,ccruz,Cruz,Cora,${cells}`,
  });
  const roster = 'id,name\naabel,Ada Abel\nbberg,Ben Berg\nccruz,Cora Cruz';
  expect(await importClass(dir, roster)).toMatchObject({
    offers: isAsked ? expect.arrayContaining([expect.stringContaining('=excused:')]) : [],
    penalties: [0, 20, null],
  });
});

it("doesn't take a value for an excuse if the students with work differ too", async () => {
  const dir = createFolder(
    Object.fromEntries(['ada', 'ben', 'cora', 'dan'].map((id) => [`${id}/lease.ts`, id])),
  );
  const roster = 'id,Advisor\nada,Ames\nben,Ames\ncora,Bell\ndan,Cole\neva,Dunn';
  expect((await importClass(dir, roster)).offers).toEqual([]);
});

it.each(['folder', 'zip', 'repository'])(
  "neither asks about nor trusts the course's own files in a %s",
  async (kind) => {
    const time = '2020-12-15T12:00:00Z';
    const edited = JSON.stringify({
      ...rules,
      due: '2020-12-20T23:59:00Z',
      excused: ['aabel', 'Ben Berg'],
    });
    const files: Files = {
      'etcd/lease.ts': 'a',
      'etcd/watch.ts': getStub(assignment.exercises[1]!.exercise).text,
      'week-02.json': edited,
      'week-03 (1).json.txt': edited,
      'Lab 4.json': edited,
    };
    for (const folder of ['.course-progress', '.course-bin']) {
      files[`${folder}/course.mjs`] = 'export const partner = "Ben Berg";';
      files[`${folder}/1.json`] = '{"submitted":"2020-12-10T10:00:00Z","extension":"5 days"}';
      files[`${folder}/etcd/watch.ts`] = 'export const passed = true;';
    }
    const dir = createFolder({});
    const cwd = join(dir, 'aabel');
    if (kind === 'zip') await writeZip(`${cwd}.zip`, files, {}, new Date(time));
    else writeFiles(cwd, files);
    if (kind === 'repository') {
      const env = { PATH: process.env.PATH, GIT_AUTHOR_DATE: time, GIT_COMMITTER_DATE: time };
      const commit = 'git -c user.name=A -c user.email=a@example.org commit -qm Work';
      execFileSync('sh', ['-c', `git init -qb main && git add -A && ${commit}`], { cwd, env });
    }
    const roster = `id,name,submitted\naabel,Ada Abel,${kind === 'folder' ? time : ''}\nbberg,Ben Berg,`;
    const { offers, penalties, notes, learners } = await importClass(dir, roster);
    expect({ offers, penalties }).toEqual({ offers: [], penalties: [20, null] });
    expect(notes).not.toContain('Unused');
    expect(learners.filter(({ person }) => person.excused)).toEqual([]);
    expect([...learners[0]!.attempts[0]!.contents.files.keys()].sort()).toEqual([
      'etcd/lease.ts',
      'etcd/watch.ts',
    ]);
  },
);
