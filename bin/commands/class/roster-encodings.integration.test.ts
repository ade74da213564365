import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import iconv from 'iconv-lite';
import { beforeEach, describe, expect, it } from 'vitest';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';
import { withClass } from './change-class.ts';

reuseGradings();

const exercise = 'start/warm-up';
const solution = readFileSync(
  join(courseRoot, 'grader/answer-keys', exercise, 'reference.ts'),
  'utf8',
);

const assignment = { title: 'Week 1', exercises: { [exercise]: 10 } };

let dir: string;
beforeEach(() => {
  dir = createTempDir('roster encodings ');
  writeFiles(dir, { 'week.json': JSON.stringify(assignment) });
  submit('Ann Lee');
});

const submit = (name: string) => writeFiles(dir, { [`in/${name}/${exercise}.ts`]: solution });
const run = (...args: string[]) => runCourseInProcess(dir, ['class', ...args, '--out', 'out']);
const grade = (...args: string[]) =>
  run(
    'grade',
    'in',
    '--roster',
    'roster.csv',
    '--assignment',
    'week.json',
    '--sandbox',
    'auto',
    ...args,
  );
const readRows = () =>
  withClass(join(dir, 'out'), async (course) =>
    (await course.gradebook()).rows.map(({ learner, total }) => [learner.id, learner.name, total]),
  );

/** Ben submits nothing. `points` fills the column for this week's grades. */
function formatRoster(name: string, separator = ',', points = ['', '', '']): string {
  const rows = [
    ['id', 'name', 'Week 1'],
    ['1001', 'Ann Lee', points[0]],
    ['1002', name, points[1]],
    ['1003', 'Ben Carter', points[2]],
  ];
  return rows.map((cells) => `${cells.join(separator)}\r\n`).join('');
}

function encode(text: string, encoding: string): Buffer {
  return Buffer.from(iconv.encode(text, encoding, { addBOM: encoding.startsWith('utf-16') }));
}

function saveRoster(text: string, encoding: string): void {
  writeFileSync(join(dir, 'roster.csv'), encode(text, encoding));
}

/** Returns the option on the question's line that has this spelling. */
function pickChoice(question: string, spelling: string): string[] {
  const line = question.split('\n').find((one) => one.includes(`  ${spelling} (`));
  expect(line, question).toBeDefined();
  return ['--answer', /--answer '([^']+)'/.exec(line!)![1]!];
}

const answer = (encoding: string) => ['--answer', `encoding of roster.csv=${encoding}`];
const readTotals = async () =>
  JSON.parse((await run('export', '--format', 'json')).out).learners.map(
    ({ total }: { total: number | null }) => total,
  );
const readNames = async () => (await readRows()).map(([, name]) => name);

it.each([
  ['windows-1252', 'José García', ';'],
  ['gbk', '刘静', ','],
  ['windows-874', 'สมชาย ใจดี', ','],
])(
  'grades a roster in %s like UTF-8 after one answer, and only changes its grade cells',
  async (encoding, name, separator) => {
    saveRoster(formatRoster(name, separator), encoding);
    submit(name);
    const asked = await grade();
    expect(asked.code).toBe(2);
    expect(asked.err).toContain("roster.csv isn't UTF-8.");
    expect(existsSync(join(dir, 'out'))).toBe(false);
    expect((await grade(...pickChoice(asked.err, name))).code).toBe(0);
    expect((await run('grade', '--sandbox', 'auto')).code).toBe(0);
    expect(await readRows()).toEqual([
      ['1001', 'Ann Lee', 10],
      ['1002', name, 10],
      ['1003', 'Ben Carter', 0],
    ]);
    expect((await run('export', '--into', 'roster.csv', '--to', 'filled.csv')).code).toBe(0);
    expect(readFileSync(join(dir, 'filled.csv'))).toEqual(
      encode(formatRoster(name, separator, ['10', '10', '0']), encoding),
    );
  },
);

it('asks about an assignment in the same way', async () => {
  saveRoster(formatRoster('Ana Muñoz'), 'utf-16be');
  const text = JSON.stringify({ ...assignment, title: '第一周' });
  writeFileSync(join(dir, 'week.json'), encode(text, 'gbk'));
  expect((await grade(...pickChoice((await grade()).err, '第一周'))).code).toBe(0);
  expect((await run('grade', '--sandbox', 'auto')).code).toBe(0);
  expect((await run('export', '--format', 'json')).out).toContain('第一周');
});

it('rejects an answer for a roster that is UTF-8', async () => {
  saveRoster(formatRoster('Ana Muñoz'), 'utf-8');
  expect((await grade(...answer('GBK'))).err).toContain('that file is already Unicode');
});

describe('after an answer', () => {
  beforeEach(async () => {
    saveRoster(formatRoster('José García'), 'windows-1252');
    await grade(...answer('Windows-1252'));
  });

  it('reads a new student in the same encoding', async () => {
    saveRoster(`${formatRoster('José García')}1004,Ana Muñoz,\r\n`, 'windows-1252');
    await grade();
    expect(await readNames()).toContain('Ana Muñoz');
  });

  it.each(['utf-8', 'macintosh'])(
    'keeps the names if the roster is saved again in %s',
    async (encoding) => {
      saveRoster(formatRoster('José García'), encoding);
      expect((await run('export', '--format', 'csv')).code).toBe(0);
      expect((await grade()).code).toBe(0);
      expect(await readNames()).toContain('José García');
    },
  );

  it('takes another answer', async () => {
    await grade(...answer('Windows-1253'));
    await grade();
    expect(await readNames()).toContain('Josι Garcνa');
  });

  it('asks again if the roster is replaced by one without those names', async () => {
    saveRoster(formatRoster('刘静'), 'gbk');
    expect(pickChoice((await grade()).err, '刘静')).toEqual(answer('GBK'));
  });

  it('rejects a roster that is now partly UTF-8', async () => {
    const added = encode('1004,Ana Muñoz,\r\n1005,Zoë Zorn,\r\n', 'windows-1252');
    writeFileSync(
      join(dir, 'roster.csv'),
      Buffer.concat([Buffer.from(formatRoster('José García')), added]),
    );
    expect((await grade()).err).toContain('line 5: only a part of it is UTF-8');
  });
});

it("doesn't outdate a week when a later week has answered for the changed roster", async () => {
  saveRoster(formatRoster('Cy Cole'), 'windows-1252');
  await grade();
  saveRoster(`${formatRoster('Cy Cole')}1004,Ana Muñoz,\r\n`, 'windows-1252');
  writeFiles(dir, { 'next.json': JSON.stringify({ ...assignment, title: 'Week 2' }) });
  const next =
    'class grade in --roster roster.csv --assignment next.json --sandbox auto --out out2';
  await runCourseInProcess(dir, [...next.split(' '), ...answer('Windows-1252')]);
  expect((await run('export', '--format', 'csv')).code).toBe(0);
});

describe('a table for a graded class', () => {
  const formatTable = (name: string, points: string) =>
    `name,Week 1\nAnn Lee,${points}\n${name},${points}\n`;
  const term = () => runCourseInProcess(dir, 'class term out names.csv --out term'.split(' '));
  const fill = () => run('export', '--into', 'names.csv', '--to', 'filled.csv');

  beforeEach(async () => {
    saveRoster(formatRoster('刘静'), 'utf-8');
    submit('1002');
    await grade();
  });

  it('is read in the code page that spells the stored names', async () => {
    writeFileSync(join(dir, 'names.csv'), encode(formatTable('刘静', '50%'), 'gbk'));
    expect((await term()).code).toBe(0);
    writeFileSync(join(dir, 'names.csv'), encode(formatTable('刘静', ''), 'gbk'));
    await fill();
    expect(readFileSync(join(dir, 'filled.csv'))).toEqual(encode(formatTable('刘静', '10'), 'gbk'));
  });

  it('is rejected if no code page does', async () => {
    writeFileSync(join(dir, 'names.csv'), encode(formatTable('刘芳', '50%'), 'gbk'));
    for (const command of [term, fill])
      expect((await command()).err).toMatch(/names.csv isn't UTF-8.*"CSV UTF-8"/s);
  });
});

describe('a download', () => {
  const saveFile = (path: string, text: string, encoding: string) =>
    writeFileSync(join(dir, 'in', path), encode(text, encoding));

  /** Writes an archive whose paths have `name` in GBK. */
  async function writeGbkZip(path: string, files: Record<string, string>, name: string) {
    const bytes = encode(name, 'gbk').toString('latin1');
    const placeholder = 'X'.repeat(bytes.length);
    const entries = Object.entries(files).map(([file, text]) => [
      file.replace(name, placeholder),
      text,
    ]);
    await writeZip(join(dir, path), Object.fromEntries(entries));
    const packed = readFileSync(join(dir, path), 'latin1').replaceAll(placeholder, bytes);
    writeFileSync(join(dir, path), packed, 'latin1');
  }

  function makeLate(): void {
    const late = { due: '2026-12-10T23:59:00Z', late: { percentPerDay: 10 } };
    writeFiles(dir, { 'week.json': JSON.stringify({ ...assignment, ...late }) });
    saveRoster(
      'id,name,submitted\n1001,Ann Lee,2026-12-10 10:00\n1002,刘静,2026-12-11 10:00\n',
      'utf-8',
    );
  }

  it.each([
    ['刘静/notes.txt', '老师同意我延期', 'gbk'],
    ['刘静/notes.txt', '마감 연장 승인', 'euc-kr'],
    ['刘静/notes.txt', 'Срок продлен', 'cp866'],
    ['remarks.csv', 'name,remark\n刘静,住院', 'gbk'],
  ])('holds a late grade if %s says %j in %s', async (path, text, encoding) => {
    makeLate();
    submit('刘静');
    saveFile(path, text, encoding);
    expect((await grade()).out).toContain(text.split(',').at(-1));
    expect(await readTotals()).toEqual([10, null]);
  });

  it("holds a late grade for a document's name in GBK", async () => {
    makeLate();
    await writeGbkZip(
      'in/1002.zip',
      { [`${exercise}.ts`]: solution, '延期申请.pdf': '%PDF' },
      '延期申请',
    );
    expect((await grade()).out).toContain('延期申请.pdf');
    expect(await readTotals()).toEqual([10, null]);
  });

  it('finds the owner of an entry in a list in GBK', async () => {
    saveRoster(formatRoster('刘静'), 'utf-8');
    submit('upload-7f3a');
    saveFile('list.csv', 'upload-7f3a,刘静\n', 'gbk');
    await grade();
    expect(await readRows()).toContainEqual(['1002', '刘静', 10]);
  });

  it('finds a helper whose name is in GBK', async () => {
    saveRoster(formatRoster('刘静'), 'utf-8');
    const files = { [`${exercise}.ts`]: "export * from './工具.ts';\n", 'start/工具.ts': solution };
    await writeGbkZip('in/1002.zip', files, '工具');
    await grade();
    expect(await readRows()).toContainEqual(['1002', '刘静', 10]);
  });

  // macOS file systems only allow UTF-8 names.
  describe.runIf(process.platform === 'linux')('with names in GBK', () => {
    const renameToGbk = (name: string) =>
      renameSync(
        join(dir, 'in', name),
        Buffer.concat([Buffer.from(`${dir}/in/`), encode(name, 'gbk')]),
      );

    it("keeps a folder's spelling without a roster", async () => {
      const gradeFolders = () =>
        run('grade', 'in', '--assignment', 'week.json', '--sandbox', 'auto');
      submit('刘静');
      await gradeFolders();
      renameToGbk('刘静');
      await gradeFolders();
      expect(await readRows()).toContainEqual(['刘静', '刘静', 10]);
    });

    it("matches a team's name", async () => {
      saveRoster('id,name,team\n1001,Ann Lee,\n1002,Cy Cole,红星\n1003,Di Dunn,红星\n', 'utf-8');
      submit('红星');
      renameToGbk('红星');
      await grade('--groups', 'teams');
      expect(await readRows()).toContainEqual(['1003', 'Di Dunn', 10]);
    });

    it('is recognized as the only archive in a folder', async () => {
      saveRoster(formatRoster('刘静'), 'utf-8');
      writeFiles(join(dir, 'zipped'), {});
      const files = { [`Ann Lee/${exercise}.ts`]: solution, [`刘静/${exercise}.ts`]: solution };
      await writeGbkZip('zipped/all.zip', files, '刘静');
      await run(
        ...'grade zipped --roster roster.csv --assignment week.json --sandbox auto'.split(' '),
      );
      expect(await readRows()).toContainEqual(['1002', '刘静', 10]);
    });
  });
});
