import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { createTempDir } from '../../../learner/testing/temporary-course.ts';
import { CourseClass } from '../../commands/class.ts';
import { prepareRun } from '../../lazy.ts';
import { writeFiles, writeZip } from '../../testing/write-archives.ts';

const catalog = readCatalog(courseRoot);

/** Enrolls one version of each entry, and returns the entries of Ada's, Ben's and Cem's uploads. */
async function enroll(root: string, entries: string[], version: number, bensTeam: string) {
  const out = join(root, 'out');
  const submissions = join(root, `${version}.zip`);
  const files = entries.map((name) => [
    `${name}/start/warm-up.ts`,
    `export const version = '${name} ${version}';`,
  ]);
  await writeZip(submissions, Object.fromEntries(files), {}, new Date(2020, 0, version));
  writeFiles(root, {
    'a.json': '{ "exercises": ["start/warm-up"] }',
    'r.csv': `id,name,team\nada,Ada Abel,Quorum\nben,Ben Berg,${bensTeam}\ncem,Cem Can,Raft`,
  });
  const inputs = { roster: join(root, 'r.csv'), assignment: join(root, 'a.json') };
  // The second answer is for Ben's own uploads, which could also stay with his old team.
  const answer = { roster: 'current', authors: 'roster' };
  const run = await prepareRun({ out, submissions, groups: 'teams', answer, ...inputs }, catalog);
  const course = await CourseClass.openOrCreate(out, catalog);
  await run.enroll(course);
  const history = await course.store.data.facts.get('uploads').finally(() => course.close());
  return history.map(({ uploads }) => uploads.map(({ name }) => name).sort());
}

it.each([
  [['Quorum'], ['Raft']],
  [['ada'], ['cem']],
  [['ada'], ['ben', 'cem']],
])(
  'gives a student who moves from %j to %j the earlier uploads of that team only',
  async (from, to) => {
    const root = createTempDir();
    const entries = [...from, ...to];
    await enroll(root, entries, 1, 'Quorum');
    const before = await enroll(root, entries, 2, 'Quorum');
    const bothVersions = (names: string[]) => [...names, ...names].sort();
    expect(await enroll(root, entries, 2, 'Raft')).toEqual([from, to, to].map(bothVersions));
    expect(await enroll(root, entries, 2, 'Quorum')).toEqual(before);
  },
);
