import { describe, expect, it } from 'vitest';
import { ClassInputError } from '../common/class-input-error.ts';
import { countColumnNames, getColumnKind } from './column-kinds.ts';
import { createNameFinder } from './name-finder.ts';
import { readTable } from './table.ts';

describe('readTable', () => {
  const read = (text: string) => readTable(Buffer.from(text), 'r.csv', countColumnNames);
  const expected = [
    ['id', 'name'],
    ['ann', 'Lee, Ann'],
  ];

  it.each([
    ['commas', 'id,name\nann,"Lee, Ann"\n'],
    ['semicolons, a comma in a name', 'id;name\r\nann;Lee, Ann\r\n'],
    ['tabs', 'id\tname\nann\tLee, Ann'],
    ['a line that names the separator', 'sep=;\r\nid;name\r\nann;Lee, Ann'],
    ['a title above the header', 'Roster of week 1,\n\nid,name\nann,"Lee, Ann"\n'],
    ['empty rows', 'id;name\n;\nann;Lee, Ann\n\n;\n'],
    ['CR line endings', 'id;name\rann;Lee, Ann\r'],
    ['spaces around quotes', 'id, name\nann, "Lee, Ann" \n'],
  ])('parses a table with %s', (_, text) => {
    const { header, rows } = read(text);
    expect([header, ...rows.map(({ cells }) => cells)]).toEqual(expected);
  });

  it('numbers lines as an editor does, even after a line break inside a value', () => {
    const { rows } = read('id,name\nann,"Ann\nLee"\nben,"He is ""Ben"""\n');
    expect(rows.map(({ line }) => line)).toEqual([2, 4]);
    expect(rows[1]!.cells[1]).toBe('He is "Ben"');
  });

  it.each([
    ['an unclosed quote', 'id,name\nann,"Lee\n', /a quoted value on line 2/],
    ['more values than columns', 'id,name\nann,Lee, Ann\n', /line 2 has 3 values.*2 columns/],
    ['no content', '', /is empty/],
  ])('rejects a file with %s', (_, text, message) => {
    expect(() => read(text)).toThrow(ClassInputError);
    expect(() => read(text)).toThrow(message);
  });
});

it.each([
  ['E-Mail', 'email'],
  ['Email address', 'email'],
  ['SIS_User_ID', 'number'],
  ['Matrikelnummer', 'number'],
  ['First name', 'firstName'],
  ['Prénom', 'firstName'],
  ['LastName', 'lastName'],
  ['Nom d’utilisateur', 'login'],
  ['Week 1 (98765)', undefined],
])('classifies the column "%s" as %s', (name, kind) => {
  expect(getColumnKind(name)).toBe(kind);
});

describe('createNameFinder', () => {
  const people = [['00123', 'ann'], ['José'], ['0077'], ['77', 'ben'], ['Ben']];
  const find = createNameFinder(people, (names) => names);
  const [ann, jose, zeros, , ben] = people;

  it.each([
    ['123', [ann]],
    ['0000123', [ann]],
    ['ANN ', [ann]],
    ['jose\u0301', [jose]],
    ['jose', []],
    ['0077', [zeros]],
    ['Ben', [ben]],
    ['', []],
  ])('returns the intended matches for "%s"', (name, expected) => {
    expect(find(name)).toEqual(expected);
  });

  it('returns every match for an ambiguous name', () => {
    expect(find('00077')).toHaveLength(2);
    expect(find('BEN')).toHaveLength(2);
  });
});
