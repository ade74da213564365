import { join } from 'node:path';
import { type Files, makeRepository, writeFiles, writeZip } from './made-archives.ts';

/** A learner as every school system knows them. */
export interface Person {
  /** The school's number, with zeros before it. */
  readonly number: string;
  readonly login: string;
  readonly first: string;
  readonly last: string;
  /** Canvas' own number, and Moodle's of the participant. */
  readonly canvas: number;
  readonly participant: number;
  readonly github: string;
  /** Handed in; null: nothing. */
  readonly files: Files | null;
}

export type DownloadShape = keyof typeof shapes;

export const shapes = {
  canvas: writeCanvas,
  moodle: writeMoodle,
  gradescope: writeGradescope,
  github: writeGithub,
  blackboard: writeBlackboard,
  brightspace: writeBrightspace,
  sakai: writeSakai,
} as const;

/** When everybody handed in, as far as a download tells. */
export const handedIn = '2026-11-02T10:11:12Z';

/** Every file by itself, or a zip archive where there are folders. Canvas leaves signs out of names and counts files. */
async function writeCanvas(dir: string, people: readonly Person[]): Promise<void> {
  let serial = 600_000;
  const files: Record<string, string> = {};
  for (const { first, last, canvas, files: own } of people) {
    const name = `${last}${first}`.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');
    const start = () => {
      serial += 1;
      return `${name}_${canvas}_${serial}`;
    };
    if (own && Object.keys(own).some((path) => path.includes('/')))
      await writeZip(join(dir, `${start()}_my-cluster.zip`), own);
    else for (const [path, text] of Object.entries(own ?? {})) files[`${start()}_${path}`] = text;
  }
  writeFiles(dir, files);
}

async function writeMoodle(dir: string, people: readonly Person[]): Promise<void> {
  for (const { first, last, participant, files } of people)
    if (files)
      writeFiles(join(dir, `${first} ${last}_${participant}_assignsubmission_file_`), files);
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
  for (const { github, files } of people)
    if (files) makeRepository(join(dir, `week-1-${github}`), files, handedIn);
}

/** The names have the time of this computer, without seconds. */
async function writeBrightspace(dir: string, people: readonly Person[]): Promise<void> {
  const date = new Date(handedIn);
  const day = date.toLocaleDateString('en', { dateStyle: 'medium' });
  const time = date
    .toLocaleTimeString('en', { timeStyle: 'short' })
    .replace(/:/, '')
    .replace(/\s/, ' ');
  writeFiles(dir, { 'index.html': '<html></html>' });
  for (const { first, last, canvas, files } of people)
    if (files) writeFiles(join(dir, `${canvas}-81001 - ${first} ${last} - ${day} ${time}`), files);
}

async function writeSakai(dir: string, people: readonly Person[]): Promise<void> {
  for (const { login, first, last, files } of people) {
    if (!files) continue;
    const own = join(dir, 'Week 1', `${last}, ${first}(${login})`);
    writeFiles(join(own, 'Submission attachment(s)'), files);
    writeFiles(own, { 'timestamp.txt': handedIn });
  }
}

async function writeBlackboard(dir: string, people: readonly Person[]): Promise<void> {
  for (const { login, first, last, files } of people) {
    if (!files) continue;
    const start = `Week 1_${login}_attempt_2026-11-02-11-11-12`;
    const receipt = `Name: ${first} ${last} (${login})
Assignment: Week 1
Date Submitted: Monday, November 2, 2026 11:11:12 AM CET
Current Grade: Needs Grading
`;
    writeFiles(dir, { [`${start}.txt`]: receipt });
    await writeZip(join(dir, `${start}_my-cluster.zip`), files);
  }
}
