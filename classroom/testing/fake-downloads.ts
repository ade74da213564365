import { join } from 'node:path';
import { createRepository, type Files, writeFiles, writeZip } from './write-archives.ts';

/** A student, with their identifiers on every platform. */
export interface Person {
  /** The school's student number, with leading zeros. */
  readonly number: string;
  readonly login: string;
  readonly first: string;
  readonly last: string;
  /** Canvas's internal user id. `participant` is Moodle's. */
  readonly canvas: number;
  readonly participant: number;
  readonly github: string;
  /** The submitted files, or null if there's no submission. */
  readonly files: Files | null;
}

export type DownloadPlatform = keyof typeof downloadWriters;

/** Writers that imitate each platform's download of a class's submissions. */
export const downloadWriters = {
  canvas: writeCanvas,
  moodle: writeMoodle,
  gradescope: writeGradescope,
  github: writeGithub,
  blackboard: writeBlackboard,
  brightspace: writeBrightspace,
  sakai: writeSakai,
} as const;

/** The submission time of every student, on platforms that record one. */
export const submittedAt = '2026-11-02T10:11:12Z';

/**
 * Writes each file separately, or one zip archive if there are folders. Canvas strips punctuation
 * from names and numbers the files.
 */
async function writeCanvas(dir: string, people: readonly Person[]): Promise<void> {
  let serial = 600_000;
  const files: Record<string, string> = {};
  for (const { first, last, canvas, files: submitted } of people) {
    const name = `${last}${first}`.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
    const nextPrefix = () => {
      serial += 1;
      return `${name}_${canvas}_${serial}`;
    };
    if (submitted && Object.keys(submitted).some((path) => path.includes('/'))) {
      await writeZip(join(dir, `${nextPrefix()}_my-cluster.zip`), submitted);
    } else {
      for (const [path, text] of Object.entries(submitted ?? {}))
        files[`${nextPrefix()}_${path}`] = text;
    }
  }
  writeFiles(dir, files);
}

async function writeMoodle(dir: string, people: readonly Person[]): Promise<void> {
  for (const { first, last, participant, files } of people) {
    if (files)
      writeFiles(join(dir, `${first} ${last}_${participant}_assignsubmission_file_`), files);
  }
}

async function writeGradescope(dir: string, people: readonly Person[]): Promise<void> {
  const metadata = people.flatMap(({ number, login, first, last, canvas, files }) => {
    if (!files) return [];
    writeFiles(join(dir, `submission_${canvas}`), files);
    return `submission_${canvas}:
  :submitters:
  - :name: ${first} ${last}
    :sid: '${number}'
    :email: ${login}@example.edu
  :created_at: 2026-11-02 10:11:12.938335000 Z
  :score: 0.0
  :history: []
`;
  });
  writeFiles(dir, { 'submission_metadata.yml': `---\n${metadata.join('')}` });
}

async function writeGithub(dir: string, people: readonly Person[]): Promise<void> {
  for (const { github, files } of people) {
    if (files) createRepository(join(dir, `week-1-${github}`), files, submittedAt);
  }
}

/** Folder names contain the time in UTC, without seconds. */
async function writeBrightspace(dir: string, people: readonly Person[]): Promise<void> {
  const date = new Date(submittedAt);
  const day = date.toLocaleDateString('en', { dateStyle: 'medium', timeZone: 'UTC' });
  const time = date
    .toLocaleTimeString('en', { timeStyle: 'short', timeZone: 'UTC' })
    .replace(/:/, '')
    .replace(/\s/, ' ');
  writeFiles(dir, { 'index.html': '<html></html>' });
  for (const { first, last, canvas, files } of people) {
    if (files) writeFiles(join(dir, `${canvas}-81001 - ${first} ${last} - ${day} ${time}`), files);
  }
}

async function writeSakai(dir: string, people: readonly Person[]): Promise<void> {
  for (const { login, first, last, files } of people) {
    if (!files) continue;
    const folder = join(dir, 'Week 1', `${last}, ${first}(${login})`);
    writeFiles(join(folder, 'Submission attachment(s)'), files);
    writeFiles(folder, { 'timestamp.txt': submittedAt });
  }
}

async function writeBlackboard(dir: string, people: readonly Person[]): Promise<void> {
  for (const { login, first, last, files } of people) {
    if (!files) continue;
    const prefix = `Week 1_${login}_attempt_2026-11-02-11-11-12`;
    const receipt = `Name: ${first} ${last} (${login})
Assignment: Week 1
Date Submitted: Monday, November 2, 2026 11:11:12 AM CET
Current Grade: Needs Grading
`;
    writeFiles(dir, { [`${prefix}.txt`]: receipt });
    await writeZip(join(dir, `${prefix}_my-cluster.zip`), files);
  }
}
