import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createTempDir } from '../../../learner/testing/temporary-course.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

const read = (name: string) =>
  readFileSync(join(courseRoot, 'exercises/start/warm-up', name), 'utf8');

let root: string;
const grade = () =>
  runCourseInProcess(
    root,
    'class grade in --assignment a.json --out out --sandbox auto'.split(' '),
  );

beforeEach(() => {
  root = createTempDir();
  writeFiles(root, {
    'a.json': JSON.stringify({ exercises: ['start/warm-up'], answerKeys: 'keys' }),
    'in/ada/start/warm-up.ts': read('stub.ts'),
    'keys/README.md': '',
  });
});

it('reports the points that a custom suite gives an unchanged stub', async () => {
  const [group, points] = Object.entries(JSON.parse(read('exercise.json')).points)[0]!;
  writeFiles(root, {
    'keys/start/warm-up/suite.test.ts': `import { describe, expect, it } from 'vitest';
describe(${JSON.stringify(group)}, () => { it('passes', () => { expect(1).toBe(1); }); });`,
  });
  const { code, out } = await grade();
  expect(code).toBe(0);
  expect(out).not.toMatch(/earn\s+no\s+points/);
  expect(out).toContain(`start/warm-up: ${points} of 100 points, for 1 student`);
});

it("doesn't use the built-in suite when it can't look for a custom one", async () => {
  symlinkSync('start', join(root, 'keys/start'));
  expect(await grade()).toMatchObject({ code: 2, err: expect.stringContaining('keys/start') });
});

describe('a correct solution', () => {
  const groups = Object.keys(JSON.parse(read('exercise.json')).points);
  const passes = "it('passes', () => { expect(chooseNode([])).toBeNull(); });";
  const formatGroup = (title: string, body = passes) =>
    `describe(${JSON.stringify(title)}, () => { ${body} });`;

  /** Grades with a suite whose first group is on line 3. */
  async function gradeWith(firstGroup: string) {
    writeFiles(root, {
      'in/ada/start/warm-up.ts': 'export const chooseNode = () => null;',
      'keys/start/warm-up/suite.test.ts': [
        "import { describe, expect, it } from 'vitest';",
        "import { chooseNode } from '#exercise/start/warm-up';",
        firstGroup,
        ...groups.slice(1).map((title) => formatGroup(title)),
      ].join('\n'),
    });
    const { code, out, err } = await grade();
    return { code, text: (out + err).replace(/\s+/g, ' ') };
  }

  it('passes although the suite skips a test, or a group without points', async () => {
    const extra = formatGroup('Extra').replace('describe', 'describe.skip');
    const { code, text } = await gradeWith(
      formatGroup(groups[0]!, `it.todo('later'); ${passes}`) + extra,
    );
    expect(text).toContain('passed 1, failed 0');
    expect(code).toBe(0);
  });

  it.each([
    ['skips a whole group', formatGroup(groups[0]!, passes.replace('it', 'it.skip')), 'is skipped'],
    ["misspells a group's title", formatGroup('Fewest Pods'), '"Fewest Pods" earns none'],
    ['misspells a matcher', formatGroup(groups[0]!, passes.replace('Null', 'Nul')), 'toBeNul:'],
  ])("isn't graded if the suite %s", async (_, group, message) => {
    const { code, text } = await gradeWith(group);
    expect(text).toContain(message);
    expect(text).toContain('(suite.test.ts, line 3)');
    expect(code).toBe(2);
  });

  it("is held, with the suite's line, if a mistake only shows while a test runs", async () => {
    const test = "it('a', () => { const result = expect(chooseNode([])); result.toBeNul(); });";
    const { code, text } = await gradeWith(formatGroup(groups[0]!, test));
    expect(text).toContain('failed 0, timed out 0, could not be graded 1');
    expect(text).toContain('(suite.test.ts, line 3).');
    expect(code).toBe(1);
  });
});
