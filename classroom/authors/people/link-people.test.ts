import { expect, it } from 'vitest';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { People } from './link-people.ts';

const plain = 'id,name,email';
const canvas = 'Student,ID,SIS User ID,SIS Login ID,Section';
const moodle = 'Identifier,Full name';
const ben = '1002,Ben Ott,ben@x';

/** Rosters have "|" between rows. Returns each person's ids, then "joined?left" for each doubt. */
function link(rosters: readonly string[]): string {
  const people = new People(
    rosters.map((text) => parseRoster(text.replaceAll('|', '\n'), 'r.csv')),
  );
  return [
    ...people.list().map((rows) => rows.map(({ id }) => id).join('=')),
    ...people
      .listDoubts()
      .map(({ joined, candidates }) => `${joined.id}?${candidates.map(({ id }) => id)}`),
  ].join(' ');
}

it.each([
  ['a new name and address', '1001,Ada Berg,berg@x', '1002=1002 1001=1001'],
  ['a new id', '2001,Ada Abel,ADA@x', '1002=1002 1001=2001'],
  ['a wholly new name', '01001,Zoe Kim,ada@x', '1002=1002 1001=01001'],
  ['a new id, surname and address', '2001,Ada Berg,berg@x', '1002=1002 1001 2001 2001?1001'],
  ['a namesake', '2001,Ada Abel,abel@x', '1002=1002 1001 2001 2001?1001'],
  ["a sibling with the family's address", '2001,Tom Abel,ada@x', '1002=1002 1001 2001 2001?1001'],
  ['a reused id', '1001,Tom Abel,tom@x', '1002=1002 1001 1001 1001?1001'],
  ['a stranger with their own number', '2001,Zoe Kim,zoe@x', '1002=1002 1001 2001'],
])("links, asks or separates when Ada's row is replaced by %s", (_, row, expected) => {
  expect(link([`${plain}|${ben}|1001,Ada Abel,ada@x`, `${plain}|${ben}|${row}`])).toBe(expected);
});

it.each([
  [
    'Canvas ids that collide with student numbers',
    [
      `${plain}|1001,Ada Ott,|${ben}`,
      `${canvas}|"Ott, Ada",1002,001001,a,S|"Ott, Ben",1001,1002,b,S`,
    ],
    '1001=1002 1002=1001',
  ],
  [
    "a newcomer whose Canvas id is a leaver's number",
    [`${plain}|1001,Ada Abel,|${ben}`, `${canvas}|Ada Kim,1001,1009,a,S|Ben Ott,777,1002,b,S`],
    '1001 1002=777 1001 1001?1001',
  ],
  [
    "Moodle's participant numbers",
    [`${plain}|1001,Ada Ott,|${ben}`, `${moodle}|Participant 1001,Ben Ott`],
    '1001 1002 1001 1001?1002,1001',
  ],
  [
    'namesakes whose row numbers shift',
    [`${plain}|1,Wei Li,a@x|2,Wei Li,b@x`, `${plain}|1,Al Li,c@x|2,Wei Li,a@x|3,Wei Li,b@x`],
    '1=2 2=3 1',
  ],
  [
    'swapped ids',
    [`${plain}|1001,Ada Ott,ada@x|${ben}`, `${plain}|1002,Ada Ott,ada@x|1001,Ben Ott,ben@x`],
    '1001=1002 1002=1001',
  ],
  [
    'a placeholder address',
    [
      `${plain}|1001,Ada Abel,no@x|1002,Ben Ott,no@x`,
      `${plain}|1002,Ben Ott,no@x|1003,Zoe Kim,no@x`,
    ],
    '1001 1002=1002 1003',
  ],
  [
    'a later roster that connects two earlier ones',
    ['id|1001', 'login|aabel', 'email,sid,login|ada@x,1001,AAbel'],
    '1001=aabel=1001',
  ],
  [
    'addresses as the only ids',
    ['name,email|Ada Abel,ada@x', 'name,email|Zoe Kim,zoe@x'],
    'ada@x zoe@x zoe@x?ada@x',
  ],
])('keeps people apart, and each one whole, with %s', (_, rosters, expected) => {
  expect(link(rosters)).toBe(expected);
});

it.each([
  ['4,Wang Fang,', '4,Wang Lei,', 'asks'],
  ['4,Ada Abel,', '4,Ada Kim,', 'asks'],
  ['4,Ada Abel,', '4,Tom Abel,', 'asks'],
  ['4,王芳,', '4,王磊,', 'asks'],
  ['4,Wang Li,', '4,Wang Li Na,', 'asks'],
  ['4,Wei Li,|5,Wei Li,', '4,Wei Li,', 'asks'],
  [
    '101,Al Fox,al@x|102,Wang Fang,|103,Bo Yu,bo@x',
    '100,Bo Yu,bo@x|102,Wang Lei,|103,Al Fox,al@x',
    'asks',
  ],
  ['1004,Wang Fang,', '1004,Wang Lei,', 'tells'],
  ['1004,Ada Abel,', '1004,Tom Abel,', 'tells'],
  ['1004,王芳,', '1004,Wang Lei,', 'tells'],
  ['1004,Ada Abel,abel@x', '1004,Ada Berg,berg@x', 'tells'],
  ['4,Ada Abel,abel@x', '4,Tom Abel,abel@x', 'tells'],
  ['4,,', '4,Ada Abel,', 'tells'],
  ['1004,Ada Abel,ada@x', '1004,Ada Berg,ada@x', 'is quiet'],
  ['1004,Ada Abel,', '1004,Ada Marie Abel,', 'is quiet'],
  ['4,José Núñez,', '4,"Nunez, Jose",j@x', 'is quiet'],
  ['4,Wei Li,|5,Wei Li,', '4,Wei Li,|5,Wei Li,|6,Zoe Kim,', 'is quiet'],
])('when %s becomes %s, it %s', (before, after, expected) => {
  const people = new People(
    [before, after].map((rows) =>
      parseRoster(`${plain}|1,Ben Ott,|2,Eva Fox,|${rows}`.replaceAll('|', '\n'), 'r.csv'),
    ),
  );
  const withoutAsking = people.weakLinks.length > 0 ? 'tells' : 'is quiet';
  expect(people.listDoubts().length > 0 ? 'asks' : withoutAsking).toBe(expected);
});
