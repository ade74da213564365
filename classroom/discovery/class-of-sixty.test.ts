import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { createDefaultAssignment } from '../assignment/assignment.ts';
import { parseRoster } from '../assignment/roster.ts';
import { labelEntries } from '../intake/downloads/label-entries.ts';
import { findEntries } from '../intake/find-entries.ts';
import { groupHandIns } from '../intake/hand-in.ts';
import { createNameClues } from '../matching/find-learner.ts';
import { seatLearners } from '../matching/seat-learners.ts';
import { decodeFile } from '../tables/encoding.ts';
import type { Files } from '../testing/made-archives.ts';
import { type DownloadShape, handedIn, type Person, shapes } from '../testing/made-downloads.ts';
import type { Arrivals } from './arrival.ts';
import { findFiles } from './find-file.ts';
import { readArrivals } from './read-arrivals.ts';

const exercises = ['scheduler/taints-tolerations', 'etcd/mvcc-store'];
const firstNames = ['Ann', 'Jo', 'José', 'Åsa', 'Mary Jane', 'Jean-Luc', 'Zoë', 'Bo', 'Lê', 'Max'];
const lastNames = ["O'Neil", 'Müller', 'van der Berg', 'Example', 'Núñez', 'Smith-Jones'];

/** Sixty people; what each hands in holds their number, so that it can be told whose it is. */
const people = Array.from({ length: 60 }, (_, i): Person => {
  const [first, last] = [firstNames[i % 10]!, lastNames[Math.floor(i / 10)]!];
  const login = `${first[0]}${last}${i}`
    .normalize('NFKD')
    .replace(/[^a-z0-9]/gi, '')
    .toLowerCase();
  return {
    number: String(700 + i).padStart(6, '0'),
    login,
    first,
    last,
    canvas: 41_000 + i,
    participant: 900_100 + i,
    github: `${login}-codes`,
    files: filesOf(i),
  };
});

/** Ten who left the course: no roster has them, and platforms call them by the student numbers of others. */
const left = people.slice(0, 10).map((other, i): Person => {
  const [login, number] = [`left${i}`, Number(other.number)];
  return {
    number: `99${i}`,
    login,
    first: 'Zed',
    last: `Drop${'abcdefghij'[i]}`,
    github: login,
    canvas: number,
    participant: number,
    files: { 'taints-tolerations.ts': `// left ${i}\n` },
  };
});

function filesOf(i: number): Files | null {
  const [taints, store] = [`// taints ${i}\n`, `// store ${i}\n`];
  if (i % 20 === 19) return null;
  return [
    { 'scheduler/taints-tolerations.ts': taints, 'etcd/mvcc-store.ts': store },
    {
      'my-cluster/scheduler/taints-tolerations.ts': taints,
      'my-cluster/etcd/mvcc-store.ts': store,
    },
    { 'taints-tolerations (1).ts': taints, 'mvcc-store-2.ts': store },
    { 'Taints-Tolerations.TS': taints, 'MVCC_Store.ts': store },
    {
      'solution.ts': `${taints}export function toleratesTaint() {}\nexport function filterTaints() {}\n`,
    },
  ][i % 5]!;
}

const rosters: Readonly<Record<string, (person: Person) => readonly string[]>> = {
  'Number,Login,E-Mail,First name,Last name,Canvas ID,Identifier,GitHub username': (person) => [
    person.number,
    person.login,
    `${person.login}@example.edu`,
    person.first,
    person.last,
    String(person.canvas),
    `Participant ${person.participant}`,
    person.github,
  ],
  'id,name,github': ({ number, first, last, github }) => [
    String(Number(number)),
    `${last}, ${first}`,
    github.toUpperCase(),
  ],
  'login,name,github': ({ login, first, last, github }) => [
    login.toUpperCase(),
    `${first} ${last}`.normalize('NFD'),
    github,
  ],
};

describe.each(Object.keys(shapes) as DownloadShape[])('a class of 60 from %s', (shape) => {
  const root = mkdtempSync(join(tmpdir(), 'class of sixty '));
  const dir = join(root, 'in');
  beforeAll(async () => {
    mkdirSync(dir);
    await shapes[shape](dir, [...people, ...left]);
  });
  afterAll(() => rmSync(root, { recursive: true, force: true }));

  it('gives everybody their own files and times', async () => {
    const [header] = Object.keys(rosters);
    const [trees, catalog] = [join(root, 'trees'), readCatalog(courseRoot)];
    const arrivals = await readArrivals(
      { dir, roster: rosterOf(header!), trees, catalog },
      createDefaultAssignment(catalog),
    );
    expect(people.map((_, i) => listFound(arrivals, i, trees))).toEqual(
      people.map(({ files }, i) => listPlanted(files, i)),
    );
    const times = arrivals.learners.flatMap(({ attempts }) =>
      attempts.map(({ time }) => time && Math.floor(time.ms / 1000) * 1000),
    );
    const minute = Math.floor(Date.parse(handedIn) / 60_000) * 60_000;
    const told = { canvas: null, moodle: null, brightspace: minute }[shape as string];
    expect([...new Set(times)]).toEqual([told === undefined ? Date.parse(handedIn) : told]);
  });

  it('gives them the same by every roster that names them', async () => {
    const handIns = await listHandIns(dir);
    const [first, ...others] = Object.keys(rosters).map((header) =>
      seatLearners(handIns, rosterOf(header)).map((seat) => seat.handIns.map(({ names }) => names)),
    );
    expect(first!.slice(0, 60).filter((names) => names.length === 1)).toHaveLength(57);
    for (const other of others) expect(other).toEqual(first);
  });

  it('gives them the same however the roster was saved', async () => {
    const handIns = await listHandIns(dir);
    const seatsBy = (bytes: Uint8Array) =>
      seatLearners(handIns, parseRoster(decodeFile(bytes, 'roster.csv'), 'roster.csv')).map(
        (seat) => seat.handIns.map(({ names }) => names),
      );
    const plain = seatsBy(Buffer.from(writeRoster(',')));
    for (const [saved, bytes] of Object.entries(spellings))
      expect(seatsBy(bytes), saved).toEqual(plain);
  });
});

async function listHandIns(top: string) {
  const places = await findEntries(top, [], createNameClues(null, '', []));
  return groupHandIns(
    places.flatMap(({ dir, entries }) => labelEntries(entries, { dir, timeZone: null })),
  );
}

/** The first roster as text. Its title row and its empty rows have as many cells as the others. */
function writeRoster(separator: string, header = Object.keys(rosters)[0]!): string {
  const rows = people.map((person) => Object.values(rosters)[0]!(person));
  const quote = (cell: string) => (cell.includes(separator) ? `"${cell}"` : cell);
  return [header.split(','), ...rows]
    .map((cells) => `${cells.map(quote).join(separator)}\r\n`)
    .join('');
}

/** The ways in which people and their programs save one and the same roster. */
const spellings: Readonly<Record<string, Uint8Array>> = {
  'with a byte-order mark': Buffer.from(`\ufeff${writeRoster(',')}`),
  'as UTF-16': Buffer.from(`\ufeff${writeRoster('\t')}`, 'utf16le'),
  'as UTF-16, big end first': Buffer.from(`\ufeff${writeRoster(';')}`, 'utf16le').swap16(),
  'in a Windows code page': Buffer.from(writeRoster(','), 'latin1'),
  'with semicolons': Buffer.from(writeRoster(';')),
  'with tabs': Buffer.from(writeRoster('\t')),
  'with a line that names the separator': Buffer.from(`sep=;\r\n${writeRoster(';')}`),
  'with a title above': Buffer.from(`Course 7,,,,,,,\r\n,,,,,,,\r\n${writeRoster(',')}`),
  'with empty rows': Buffer.from(writeRoster(',').replace(/\r\n/g, '\r\n,,,,,,,\r\n')),
  'with line feeds alone': Buffer.from(writeRoster(',').replace(/\r/g, '')),
  'with composed accents taken apart': Buffer.from(writeRoster(',').normalize('NFD')),
  'with capitals in the header': Buffer.from(
    writeRoster(',').replace(/^.*/, (line) => line.toUpperCase()),
  ),
  'with a German header': Buffer.from(
    writeRoster(
      ';',
      'Matrikelnummer,Benutzername,E-Mail-Adresse,Vorname,Nachname,Canvas ID,Identifier,GitHub username',
    ),
  ),
};

function rosterOf(header: string) {
  const lines = people.map((person) => rosters[header]!(person).map((cell) => `"${cell}"`));
  return parseRoster([header, ...lines].join('\n'), 'roster.csv');
}

/** The first line of each exercise's file, or why there is none. */
function listFound({ learners }: Arrivals, index: number, trees: string): string[] {
  const [attempt, ...more] = learners[index]!.attempts;
  expect(more).toEqual([]);
  const files = attempt && findFiles(attempt, exercises);
  return exercises.map((id) => {
    const found = files?.get(id) ?? ({ missing: 'not-submitted' } as const);
    if ('missing' in found) return found.missing;
    return readFileSync(join(trees, attempt!.work.tree, found.file), 'utf8').split('\n')[0]!;
  });
}

function listPlanted(files: Files | null, i: number): string[] {
  if (!files) return ['not-submitted', 'not-submitted'];
  return [`// taints ${i}`, i % 5 === 4 ? 'not-submitted' : `// store ${i}`];
}
