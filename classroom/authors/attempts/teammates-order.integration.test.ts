import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { reuseGradings } from '../../testing/reuse-gradings.ts';
import { writeFiles } from '../../testing/write-archives.ts';

reuseGradings();

const code = 'export function chooseNode() {\n  return null;\n}\n';
const assignment = JSON.stringify({
  exercises: { 'start/warm-up': 10 },
  due: '2020-11-10T12:00:00Z',
  timeZone: 'UTC',
  late: { percentPerDay: 10 },
});
const students = [
  { id: '1001', name: 'Ada Abel', login: 'abelada' },
  { id: '1002', name: 'Ben Brandt', login: 'brandtben' },
  { id: '1003', name: 'Cy Cole', login: 'colecy' },
];

type Platform = (
  student: (typeof students)[number],
  isLate: boolean,
) => [file: string, submitted?: string];

const platforms: Record<string, Platform> = {
  Canvas: ({ id, login }, isLate) => [
    `${login}_${isLate ? 'LATE_' : ''}${id}_${isLate ? 9 : 8}${id}_warm-up.ts`,
  ],
  Moodle: ({ id, name }, isLate) => [
    `${name}_7${id}_assignsubmission_file/warm-up.ts`,
    `2020-11-${isLate ? 13 : '09'} 12:00`,
  ],
  Brightspace: ({ id, name }, isLate) => [
    `${id}-2 - ${name} - Nov ${isLate ? 13 : 9}, 2020 1200 PM/warm-up.ts`,
  ],
};

describe.each(Object.entries(platforms))('on %s', (_, platform) => {
  it.each(students)("a team is on time if only $name's copy of its code is", async (punctual) => {
    const dir = createTempDir('teammates ');
    const rows = students.map((student) => {
      const [file, submitted = ''] = platform(student, student !== punctual);
      writeFiles(join(dir, 'in'), { [file]: code });
      return `${student.id},${student.name},Quorum,${submitted}\n`;
    });
    writeFiles(dir, {
      'week.json': assignment,
      'roster.csv': `id,name,team,submitted\n${rows.join('')}`,
    });
    const run = (command: string) =>
      runCourseInProcess(dir, ['class', ...command.split(' '), '--out', 'out']);
    await run('grade in --roster roster.csv --assignment week.json --sandbox auto');
    await run('override quorum warm-up 10 --reason Read');
    const { code: exitCode, out, err } = await run('export --format json');
    expect(exitCode, err).toBe(0);
    expect(JSON.parse(out).learners).toMatchObject([{ total: 10 }, { total: 10 }, { total: 10 }]);
  });
});
