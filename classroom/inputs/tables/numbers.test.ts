import { expect, it } from 'vitest';
import { parseMark, parsePoints } from '../../commands/term/parse-mark.ts';
import { fillTable } from '../../outputs/export/lms-table/fill-table.ts';
import {
  createFakeGradebook,
  createFakeTableFile,
} from '../../outputs/export/lms-table/testing/fake-gradebook.ts';
import { parseExtension } from '../assignment/parse-extension.ts';

const learners = [{ id: 'alee', name: 'Ann Lee', percent: 75 }];
async function fill(text: string): Promise<string> {
  const file = createFakeTableFile(learners, text);
  return Buffer.from((await fillTable(createFakeGradebook(learners), file)).data).toString();
}

const tables = {
  Canvas: 'Student,ID,SIS Login ID,Section,Week 1 (9)\nPoints Possible,,,,"MAX"\nAnn Lee,1,alee,A,',
  Moodle:
    'Identifier,Full name,Grade,Maximum grade,Last modified (grade)\nParticipant 1,Ann Lee,,"MAX",-',
  'a header': 'id,"Week 1 (out of MAX)"\nalee,',
  'a row': 'id,Week 1\nPoints possible,"MAX"\nalee,',
  'a column': 'id,Week 1,Max points\nalee,,"MAX"',
};

it.each(Object.entries(tables))('rejects an ambiguous maximum in %s', async (_, table) => {
  for (const max of ['1,000', '1.000', '1,000.00', '1 000', "1'000"])
    await expect(fill(table.replace('MAX', max))).rejects.toThrow(`"${max}" is ambiguous`);
  for (const max of ['1000', '1000.00', '1000,00', '1000.00000'])
    expect(await fill(table.replace('MAX', max))).toContain('750');
});

it("doesn't take thousands in another column for a decimal comma", async () => {
  expect(await fill('id,XP,Week 1\nalee,"1,250",')).toContain('"1,250",7.5');
});

it('rejects ambiguous marks, points and durations', () => {
  expect(parseMark('1,200', [2000])).toContain('ambiguous');
  expect(parseMark('1/1,000', [])).toContain('ambiguous');
  expect(parseMark('7,125', [10])).toMatchObject({ percent: 71.25 });
  expect(parsePoints('1,000')).toBeNull();
  expect(parsePoints('800/1,000')).toBeNull();
  expect(parsePoints('3.125')).toEqual({ points: 3.125 });
  expect(() => parseExtension('1,440 minutes', {})).toThrow();
});
