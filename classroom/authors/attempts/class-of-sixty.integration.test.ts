import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { nightlyUnless } from '../../../test/support/nightly.ts';
import { createDefaultAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { decodeFile } from '../../inputs/tables/encoding.ts';
import { addEncoding } from '../../results/setup/file-encoding.ts';
import {
  type DownloadPlatform,
  downloadWriters,
  type Person,
  submittedAt,
} from '../../testing/fake-downloads.ts';
import type { Files } from '../../testing/write-archives.ts';
import { labelEntries } from '../../uploads/unpacking/downloads/label-entries.ts';
import { findEntries } from '../../uploads/unpacking/find-entries.ts';
import { groupSubmissions } from '../../uploads/unpacking/submission.ts';
import { createNameClues } from '../matching/find-learner.ts';
import { matchLearners } from '../matching/match-learners.ts';
import { discoverSubmissions } from '../read-class/discover-submissions.ts';
import type { ClassSubmissions } from './class-submissions.ts';
import { findExerciseFiles } from './find-exercise-files.ts';

const exercises = ['scheduler/taints-tolerations', 'etcd/mvcc-store'];
const firstNames = ['Ann', 'Jo', 'José', 'Åsa', 'Mary Jane', 'Jean-Luc', 'Zoë', 'Bo', 'Lê', 'Max'];
const lastNames = ["O'Neil", 'Müller', 'van der Berg', 'Example', 'Núñez', 'Smith-Jones'];

/**
 * Sixty students. Each submitted file contains the student's index, so the tests can tell whose it
 * is.
 */
const people = Array.from({ length: 60 }, (_, i): Person => {
  const first = firstNames[i % 10]!;
  const last = lastNames[Math.floor(i / 10)]!;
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
    files: createFiles(i),
  };
});

/**
 * Ten students who dropped the course. They're not on any roster, and their platform ids equal
 * other students' numbers.
 */
const dropouts = people.slice(0, 10).map((other, i): Person => {
  const login = `left${i}`;
  const number = Number(other.number);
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

function createFiles(i: number): Files | null {
  const taints = `// taints ${i}\n`;
  const store = `// store ${i}\n`;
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

// Creating and reading sixty Git repositories takes longer than all the other platforms together.
for (const shape of Object.keys(downloadWriters) as DownloadPlatform[])
  describe(`a class of 60 downloaded from ${shape}`, nightlyUnless(shape !== 'github'), () => {
    const root = mkdtempSync(join(tmpdir(), 'class of sixty '));
    const dir = join(root, 'in');
    beforeAll(async () => {
      mkdirSync(dir);
      await downloadWriters[shape](dir, [...people, ...dropouts]);
    });
    afterAll(() => rmSync(root, { recursive: true, force: true }));

    it('matches every student to their files and submission time', async () => {
      const [header] = Object.keys(rosters);
      const trees = join(root, 'trees');
      const catalog = readCatalog(courseRoot);
      const discovered = await discoverSubmissions(
        { dir, roster: createRoster(header!), trees, catalog },
        createDefaultAssignment(catalog),
      );
      expect(people.map((_, i) => listActual(discovered, i, trees))).toEqual(
        people.map(({ files }, i) => listExpected(files, i)),
      );
      const times = discovered.learners.flatMap(({ attempts }) =>
        attempts.map(({ evidence: { found } }) =>
          found ? Math.floor(found.ms / 1000) * 1000 : null,
        ),
      );
      const minute = Math.floor(Date.parse(submittedAt) / 60_000) * 60_000;
      const expectedMs = { canvas: null, moodle: null, brightspace: minute }[shape as string];
      expect([...new Set(times)]).toEqual([
        expectedMs === undefined ? Date.parse(submittedAt) : expectedMs,
      ]);
    });

    it('matches the same way with every roster format', async () => {
      const submissions = await listSubmissions(dir);
      const [first, ...others] = Object.keys(rosters).map((header) =>
        matchLearners(submissions, createRoster(header)).map((learner) =>
          learner.submissions.map(({ names }) => names),
        ),
      );
      expect(first!.slice(0, 60).filter((names) => names.length === 1)).toHaveLength(57);
      for (const other of others) expect(other).toEqual(first);
    });

    // A roster is decoded the same way for every platform.
    it(
      'matches the same way however the roster file was saved',
      nightlyUnless(shape === 'moodle'),
      async () => {
        const submissions = await listSubmissions(dir);
        const given = { 'encoding of roster.csv': 'Windows-1252' };
        const matchWithRoster = (bytes: Uint8Array) =>
          matchLearners(
            submissions,
            parseRoster(
              decodeFile(addEncoding({ bytes, path: 'roster.csv' }, [], { given })),
              'roster.csv',
            ),
          ).map((learner) => learner.submissions.map(({ names }) => names));
        const baseline = matchWithRoster(Buffer.from(formatRoster(',')));
        for (const [variant, bytes] of Object.entries(rosterVariants))
          expect(matchWithRoster(bytes), variant).toEqual(baseline);
      },
    );
  });

async function listSubmissions(rootDir: string) {
  const directories = await findEntries(rootDir, [], createNameClues(null, '', []));
  return groupSubmissions(
    directories.flatMap(({ dir, entries }) => labelEntries(entries, { dir, timeZone: null })),
  );
}

/** Formats the first roster as CSV. */
function formatRoster(separator: string, header = Object.keys(rosters)[0]!): string {
  const rows = people.map((person) => Object.values(rosters)[0]!(person));
  const quote = (cell: string) => (cell.includes(separator) ? `"${cell}"` : cell);
  return [header.split(','), ...rows]
    .map((cells) => `${cells.map(quote).join(separator)}\r\n`)
    .join('');
}

/** The same roster, saved in the many ways that people and spreadsheet programs save files. */
const rosterVariants: Readonly<Record<string, Uint8Array>> = {
  'with a byte-order mark': Buffer.from(`\ufeff${formatRoster(',')}`),
  'as UTF-16': Buffer.from(`\ufeff${formatRoster('\t')}`, 'utf16le'),
  'as big-endian UTF-16': Buffer.from(`\ufeff${formatRoster(';')}`, 'utf16le').swap16(),
  'in a Windows code page': Buffer.from(formatRoster(','), 'latin1'),
  'with semicolons': Buffer.from(formatRoster(';')),
  'with tabs': Buffer.from(formatRoster('\t')),
  'with a line that names the separator': Buffer.from(`sep=;\r\n${formatRoster(';')}`),
  'with a title above': Buffer.from(`Course 7,,,,,,,\r\n,,,,,,,\r\n${formatRoster(',')}`),
  'with empty rows': Buffer.from(formatRoster(',').replace(/\r\n/g, '\r\n,,,,,,,\r\n')),
  'with LF line endings': Buffer.from(formatRoster(',').replace(/\r/g, '')),
  'with decomposed accents': Buffer.from(formatRoster(',').normalize('NFD')),
  'with an uppercase header': Buffer.from(
    formatRoster(',').replace(/^.*/, (line) => line.toUpperCase()),
  ),
  'with a German header': Buffer.from(
    formatRoster(
      ';',
      'Matrikelnummer,Benutzername,E-Mail-Adresse,Vorname,Nachname,Canvas ID,Identifier,GitHub username',
    ),
  ),
};

function createRoster(header: string) {
  const lines = people.map((person) => rosters[header]!(person).map((cell) => `"${cell}"`));
  return parseRoster([header, ...lines].join('\n'), 'roster.csv');
}

/** Returns the first line of each exercise's file, or the reason why there is no file. */
function listActual({ learners }: ClassSubmissions, index: number, trees: string): string[] {
  const [attempt, ...others] = learners[index]!.attempts;
  expect(others).toEqual([]);
  const files = attempt && findExerciseFiles(attempt, exercises);
  return exercises.map((id) => {
    const found = files?.get(id) ?? ({ missing: 'not-submitted' } as const);
    if ('missing' in found) return found.missing;
    return readFileSync(join(trees, attempt!.contents.tree, found.file), 'utf8').split('\n')[0]!;
  });
}

function listExpected(files: Files | null, i: number): string[] {
  if (!files) return ['not-submitted', 'not-submitted'];
  return [`// taints ${i}`, i % 5 === 4 ? 'not-submitted' : `// store ${i}`];
}
