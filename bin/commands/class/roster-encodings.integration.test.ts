import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import iconv from 'iconv-lite';
import { beforeEach, describe, expect, it } from 'vitest';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { defineSample } from '../../../test/support/nightly.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';
import { withClass } from './change-class.ts';

reuseGradings();

const exercise = 'start/warm-up';
const solution = readFileSync(
  join(courseRoot, 'grader/answer-keys', exercise, 'reference.ts'),
  'utf8',
);

let dir: string;
beforeEach(() => {
  dir = createTempDir('roster encodings ');
  const assignment = { title: 'Week 1', exercises: { [exercise]: 10 } };
  writeFiles(dir, { 'week.json': JSON.stringify(assignment) });
  submit('Ann Lee');
});

const submit = (name: string) => writeFiles(dir, { [`in/${name}/${exercise}.ts`]: solution });
const run = (...args: string[]) => runCourseInProcess(dir, ['class', ...args, '--out', 'out']);
const grade = (...args: string[]) =>
  run('grade', 'in', '--roster', 'roster.csv', '--assignment', 'week.json', ...args);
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

it.each([
  ['utf-8', 'José Muñoz', ','],
  ['windows-1252', 'Ana Muñoz', ';'],
  ['gbk', '刘芳', ','],
  ['gbk', '郑伟', ','],
  ['utf-16le', '李小龙', '\t'],
  ['utf-16be', 'José Muñoz', ','],
  ['shift_jis', '山田 太郎', ','],
  ['big5', '許功蓋', ','],
  ['euc-kr', '김민준', ','],
  ['windows-1250', 'Paweł Żak', ';'],
  ['windows-1251', 'Иван Петров', ';'],
  ['macintosh', 'Inés García', ','],
])(
  'grades a roster in %s with %s, and only changes its grade cells',
  async (encoding, name, separator) => {
    saveRoster(formatRoster(name, separator), encoding);
    submit(name);
    const graded = await grade('--sandbox', 'auto');
    expect(graded.code).toBe(0);
    expect(graded.out.includes("isn't UTF-8")).toBe(!encoding.startsWith('utf'));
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

describe('the only name that is not ASCII', () => {
  const chineseNames = [...'王李张刘陈杨赵黄谢郑'].flatMap((family) =>
    ['伟', '静', '磊', '秀英', '子涵'].map((given) => family + given),
  );
  const westernNames = [
    ...['Ana Muñoz', 'Søren Holm', 'Åsa Berg', 'Zoë Zorn', 'João Silva', 'Irène Roux'],
    ...['Uwe Groß', 'Ian O’Brien', 'Çelik Kaya', 'Nicolò Riva', 'Ida Kjær', 'Benoît Petit'],
    ...['Luis Sánchez', 'Jan Müller', 'Émile Blanc', 'Ólafur Berg', 'Eva García', 'Loïc Morel'],
  ];

  async function expectSameMatches(encoding: string, name: string, fileName: string) {
    submit(fileName);
    saveRoster(formatRoster(name), 'utf-8');
    const expected = (await grade('--dry-run')).out.replace(/\nNothing was graded.*/s, '');
    expect(expected).toContain(`${name} (1002)\n  ${fileName}: it has the name`);
    saveRoster(formatRoster(name), encoding);
    expect((await grade('--dry-run')).out.replace(/\nNotes:.*/s, '')).toBe(expected);
  }

  const sample = ['刘静', '谢伟', '王秀英', 'Ana Muñoz', 'Søren Holm'];
  const getOptions = defineSample([...chineseNames, ...westernNames], sample);
  for (const name of chineseNames) {
    it(`is matched in GBK: ${name}`, getOptions(name), () => expectSameMatches('gbk', name, name));
  }
  for (const name of westernNames) {
    it(`is matched in Windows-1252: ${name}`, getOptions(name), () =>
      expectSameMatches('windows-1252', name, name),
    );
  }

  it.each([
    ['windows-1252', 'Søren Holm', 'holm_soren'],
    ['macintosh', 'Eva García', 'Eva Garcia'],
  ])('is matched in %s when the file name has no accents', expectSameMatches);

  it('is matched when it takes two columns', async () => {
    submit('刘芳');
    saveRoster('id,last name,first name\n1001,Lee,Ann\n1002,刘,芳\n', 'gbk');
    expect((await grade('--dry-run')).out).toContain('(1002)\n  刘芳: it has the name');
  });
});

describe('a name that the detector misreads', () => {
  const name = '刘静';

  it('gets no zero while work is unmatched, and is corrected by a file that has it', async () => {
    saveRoster(formatRoster(name), 'gbk');
    submit('homework');
    const { out } = await grade('--sandbox', 'auto');
    expect(out).toMatch(/read as (?!GBK).*"CSV UTF-8"/s);
    expect((await run('export', '--format', 'csv')).err).toMatch(
      /Left out because no work was found for them: 1002/,
    );
    renameSync(join(dir, 'in/homework'), join(dir, 'in', name));
    await grade('--sandbox', 'auto');
    expect(await readRows()).toContainEqual(['1002', name, 10]);
  });

  it('is found in a table that only has names', async () => {
    saveRoster(formatRoster(name), 'utf-8');
    submit('1002');
    await grade('--sandbox', 'auto');
    const formatTable = (points: string) => `name,Week 1\nAnn Lee,${points}\n${name},${points}\n`;
    writeFileSync(join(dir, 'names.csv'), encode(formatTable(''), 'gbk'));
    await run('export', '--into', 'names.csv', '--to', 'filled.csv');
    expect(readFileSync(join(dir, 'filled.csv'))).toEqual(encode(formatTable('10'), 'gbk'));
  });

  it('is spelled as in the week before, even if the student is absent', async () => {
    saveRoster(formatRoster(name), 'gbk');
    submit(name);
    await grade('--sandbox', 'auto');
    renameSync(join(dir, 'out'), join(dir, 'last-week'));
    rmSync(join(dir, 'in', name), { recursive: true });
    expect((await grade('--dry-run')).out).toContain(`${name} (1002)\n  nothing submitted`);
  });

  // macOS file systems only allow UTF-8 names.
  it.runIf(process.platform === 'linux')("keeps its spelling as a folder's name", async () => {
    const gradeFolders = () => run('grade', 'in', '--assignment', 'week.json', '--sandbox', 'auto');
    submit(name);
    await gradeFolders();
    const inGbk = Buffer.concat([Buffer.from(`${dir}/in/`), encode(name, 'gbk')]);
    renameSync(join(dir, 'in', name), inGbk);
    await gradeFolders();
    expect(await readRows()).toContainEqual([name, name, 10]);
  });

  it('stays as the class has stored it', async () => {
    const roster = `id,email\nAnn Lee,ann@example.org\n${name},second@example.org\n`;
    saveRoster(roster, 'utf-8');
    submit('second@example.org');
    await grade('--sandbox', 'auto');
    saveRoster(roster, 'gbk');
    expect((await run('export', '--format', 'csv')).code).toBe(0);
    await grade('--sandbox', 'auto');
    expect(await readRows()).toContainEqual([name, name, 10]);
  });
});
