import iconv from 'iconv-lite';
import { describe, expect, it } from 'vitest';
import { ClassInputError } from '../common/class-input-error.ts';
import { countColumnNames, getColumnKind } from './column-kinds.ts';
import { decodeFile } from './encoding.ts';
import { createNameFinder } from './name-finder.ts';
import { readTable } from './table.ts';

/** Encodes `text`, taking the byte for each non-ASCII character from `hex` in order. */
function encodeWith(text: string, hex: string): Uint8Array {
  const highBytes = [...Buffer.from(hex, 'hex')];
  return Buffer.from(
    [...text].map((char) => (char > '\x7f' ? highBytes.shift()! : char.charCodeAt(0))),
  );
}
const utf16be = (text: string) => Buffer.from(text, 'utf16le').swap16();

describe('decodeFile', () => {
  it.each([
    ['UTF-8', Buffer.from('id\nMüller')],
    ['UTF-8 with a byte-order mark', Buffer.from('\ufeffid\nMüller')],
    ['UTF-16', Buffer.from('\ufeffid\nMüller', 'utf16le')],
    ['big-endian UTF-16', utf16be('\ufeffid\nMüller')],
    ['UTF-16 without a byte-order mark', Buffer.from('id\nMüller', 'utf16le')],
    ['big-endian UTF-16 without a byte-order mark', utf16be('id\nMüller')],
    ['Windows-1252', encodeWith('id\nMüller', 'fc')],
    ['MS-DOS', encodeWith('id\nMüller', '81')],
  ])('decodes %s', (_, bytes) => {
    expect(decodeFile(bytes, 'r.csv').text).toBe('id\nMüller');
  });

  it.each([
    ['Łukasz Żak, Paweł Wójcik', 'a3afb3f3'],
    ['Иван, Пётр', 'c8e2e0edcfb8f2f0'],
    ['Şahin, Öztürk, Yılmaz', 'ded6fcfd'],
    ['Şahin Doğan, Ayşe Yılmaz', '9ea79f8d'],
    ['Michał Wiśniewski, Paweł Zieliński', '889888e4'],
    ['Ольга Кузнецова', '8eabeca3a08ae3a7ada5e6aea2a0'],
    ['Müller, Jörg', '9f9a'],
    ['García, Muñoz', 'edf1'],
    ['Émile', 'c9'],
    ['O’Brien', '92'],
    ['Ann “Annie” Lee', '9394'],
    ['Week 1 – Ann’s list', '9692'],
  ])('infers the code page from the words in %s', (text, hex) => {
    expect(decodeFile(encodeWith(text, hex), 'r.csv').text).toBe(text);
  });

  it('reads a file whose only accent is in Muñoz, and says how', () => {
    const { text, encodingNote } = decodeFile(encodeWith('id,name\n1,Muñoz\n', 'f1'), 'r.csv');
    expect(text).toBe('id,name\n1,Muñoz\n');
    expect(encodingNote).toMatch(/read as Windows-1252, which gives "Muñoz".*"CSV UTF-8"/);
  });

  it.each([
    ['Çetin', 'c7'],
    ['Sánchez', 'e1'],
    ['Ólafur', 'd3'],
    ['García', '92'],
    ['Luís', '92'],
    ['Muñoz', '96'],
    ['Nicolà', '85'],
  ])('reads %s as the class knows it, although a letter could be punctuation', (text, hex) => {
    expect(decodeFile(encodeWith(text, hex), 'r.csv', { names: [text] }).text).toBe(text);
  });

  it("prefers the file names to an earlier run's misreading", () => {
    const hints = { listFileNames: () => ['Søren.zip'], names: ['Sřren'] };
    expect(decodeFile(encodeWith('Søren', 'f8'), 'r.csv', hints).text).toBe('Søren');
  });

  it("doesn't read a name as a classmate's to fit that classmate's file", () => {
    const text = 'id,name\n1,Léa Martin\n2,Lua Martin';
    const hints = { listFileNames: () => ['Lua Martin.zip'] };
    expect(decodeFile(iconv.encode(text, 'cp1252'), 'r.csv', hints).text).toBe(text);
  });

  it("doesn't take a part of someone else's file name for a hint", () => {
    // In Windows-1250, Åke is Ĺke.
    const text = 'id,name\n1,Åke Lindström\n2,Märta Sjögren\n3,Björn Håkansson';
    const hints = { listFileNames: () => ['Ann Walker.zip'] };
    expect(decodeFile(iconv.encode(text, 'cp1252'), 'r.csv', hints).text).toBe(text);
  });

  it("doesn't take a misread name for a header", () => {
    // In MS-DOS (852), the letters of the last name are I and D.
    const text = 'id,name\n1,김민준\n2,이서연\n3,주소이';
    expect(decodeFile(iconv.encode(text, 'cp949'), 'r.csv').text).toBe(text);
  });

  it.each([
    ['PK\x03\x04..mimetypeapplication/vnd.oasis.opendocument.spreadsheet', '(.ods)'],
    ['PK\x03\x04..Index/Document.iwa', 'Apple Numbers'],
    ['\xd0\xcf\x11\xe0', '(.xls)'],
    ['<html><table><tr><td>id', 'a web page'],
  ])("names the format of a file that isn't plain text", (start, kind) => {
    expect(() => decodeFile(Buffer.from(start, 'latin1'), 'r.xls')).toThrow(kind);
  });

  it('reports the first undecodable line of a damaged file', () => {
    const mixed = Buffer.concat([Buffer.from('id\nMüller\n'), encodeWith('José\n', 'e9')]);
    expect(() => decodeFile(mixed, 'r.csv')).toThrow(/unreadable characters, starting on line 3/);
    const withBom = Buffer.concat([Buffer.from('\ufeff'), mixed]);
    expect(() => decodeFile(withBom, 'r.csv')).toThrow(/unreadable characters, starting on line 3/);
  });
});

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
