import iconv from 'iconv-lite';
import { expect, it } from 'vitest';
import { abbreviate } from '../../inputs/assignment/answers.ts';
import type { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { decodeFile } from '../../inputs/tables/encoding.ts';
import { addEncoding } from './file-encoding.ts';

function decode(bytes: Uint8Array, answer?: string): string {
  const given = answer === undefined ? undefined : { 'encoding of r.csv': answer };
  return decodeFile(addEncoding({ bytes, path: 'term/r.csv' }, [], { given }));
}

/** Returns each answer that the question about a file offers, with its spelling. */
function listChoices(bytes: Uint8Array): { answer: string; spelling: string }[] {
  try {
    return expect.unreachable(`It was read as ${decode(bytes)}`);
  } catch (error) {
    const lines = (error as ClassInputError).fix.matchAll(/--answer '.*=(.*)' {2}(.*) \(/g);
    return [...lines].map(([, answer, spelling]) => ({ answer: answer!, spelling: spelling! }));
  }
}

const formatRoster = (names: string) =>
  `id,name\n${names
    .split(', ')
    .map((name, id) => `${id},${name}\n`)
    .join('')}`;

it.each(['utf-8', 'utf-16le', 'utf-16be'])('reads %s with a byte-order mark', (encoding) => {
  expect(decode(iconv.encode('id\nMüller', encoding, { addBOM: true }))).toBe('id\nMüller');
});

it('never applies an answer to UTF-8', () => {
  expect(decode(Buffer.from('id\nMüller'), 'Windows-1252')).toBe('id\nMüller');
});

it.each([
  ['cp1252', 'Ana Muñoz, José García'],
  ['cp1252', 'Ian O’Brien'],
  ['cp1250', 'Łukasz Żak, Paweł Wójcik'],
  ['cp1251', 'Иван Петров'],
  ['cp1253', 'Νίκος Παππάς'],
  ['cp1254', 'Şahin Doğan, Ayşe Yılmaz'],
  ['cp1255', 'דוד כהן'],
  ['cp1256', 'محمد علي'],
  ['cp1257', 'Jānis Bērziņš'],
  ['cp1258', 'Nguyê\u0303n Văn Đư\u0301c'],
  ['cp874', 'สมชาย ใจดี'],
  ['gbk', '刘芳, 谢伟, 王秀英'],
  ['big5', '許功蓋'],
  ['cp932', '山田 太郎'],
  ['cp949', '김민준, 이서연, 주소이'],
  ['macintosh', 'Inés García'],
  ['cp850', 'Jörg Müller'],
  ['cp852', 'Michał Wiśniewski'],
  ['cp857', 'Şahin Doğan'],
  ['cp866', 'Ольга Кузнецова'],
  ['utf-16le', 'Ann Lee'],
  ['utf-16be', 'Jörg Müller'],
])('offers one right spelling for %s: %s', (encoding, names) => {
  const bytes = iconv.encode(formatRoster(names), encoding);
  const spelled = names.normalize().split(', ');
  const choices = listChoices(bytes);
  const right = choices.filter(({ spelling }) =>
    spelling.split(', ').every((one) => spelled.includes(one)),
  );
  expect(right.map(({ answer }) => decode(bytes, answer))).toEqual([
    formatRoster(names).normalize(),
  ]);
  for (const { answer, spelling } of choices)
    expect(decode(bytes, answer).split(/[,\n]/).map(abbreviate)).toEqual(
      expect.arrayContaining(spelling.split(', ')),
    );
});

it('repeats the question if the answer is not a possible encoding', () => {
  expect(() => decode(iconv.encode('id\nJosé\n', 'cp1252'), 'GBK')).toThrow(
    'can\'t be read as "GBK"',
  );
});

it.each([
  ['PK\x03\x04..mimetypeapplication/vnd.oasis.opendocument.spreadsheet', '(.ods)'],
  ['PK\x03\x04..Index/Document.iwa', 'Apple Numbers'],
  ['\xd0\xcf\x11\xe0', '(.xls)'],
  ['<html><table><tr><td>id', 'a web page'],
  ['id\nJos\xe9\0', 'a zero byte'],
])("says what a file is if it isn't plain text: %j", (start, kind) => {
  expect(() => decode(Buffer.from(start, 'latin1'))).toThrow(kind);
});

it.each(['', '\ufeff'])(
  'reports the first unreadable line of a file that is partly UTF-8',
  (mark) => {
    const mixed = Buffer.concat([
      Buffer.from(`${mark}id\nMüller\n`),
      Buffer.from('José\n', 'latin1'),
    ]);
    expect(() => decode(mixed)).toThrow(/unreadable characters, starting on line 3/);
    expect(() => decode(mixed, 'Windows-1252')).toThrow(
      /unreadable characters, starting on line 3/,
    );
  },
);
