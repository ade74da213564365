// The teacher's files, which are all that the course gets to see, and the commands that read them.
import { cpSync, mkdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { runCourseInProcess } from '../../../../bin/testing/run-course-in-process.ts';
import { openClass, rememberedSignatureLine } from '../../../../classroom/index.ts';
import { readCatalog } from '../../../../exercises/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import {
  exercise,
  formatNames,
  formatSeating,
  formatTeam,
  hourMs,
  isStudent,
  type Seating,
  type Student,
  type Team,
  type Upload,
  type Week,
  writingMs,
} from './school.ts';

const catalog = readCatalog(courseRoot);

/** A finished command, with both of its streams. */
export interface Output {
  readonly code: number | null;
  readonly text: string;
}

export class Desk {
  /** Everything that happened, for the report of a failed test. */
  readonly log: string[] = [];

  constructor(private readonly dir: string) {}

  async run(args: readonly string[], out: string): Promise<Output> {
    const sandbox = ['grade', 'add', 'merge'].includes(args[0]!) ? ['--sandbox', 'auto'] : [];
    const command = ['class', ...args, '--out', out, ...sandbox];
    const result = await runCourseInProcess(this.dir, command);
    const text = (result.out + result.err).replaceAll(`${this.dir}/`, '');
    this.log.push(`$ ${command.join(' ')} (exit code ${result.code})`, text.replace(/^/gm, '    '));
    return { code: result.code, text };
  }

  /** Returns each student's points by name, or null if they are held. */
  async readGrades({ out }: Week): Promise<Map<string, number | null>> {
    const course = await openClass(join(this.dir, out), catalog);
    const { rows } = await course.gradebook().finally(() => course.close());
    return new Map(
      rows
        .filter(({ learner }) => learner.inRoster)
        .map(({ learner, undecided, total }) => [learner.name, undecided > 0 ? null : total]),
    );
  }

  copy(from: string, to: string): void {
    rmSync(join(this.dir, to), { recursive: true, force: true });
    cpSync(join(this.dir, from), join(this.dir, to), { recursive: true });
  }

  /** One file serves all term. */
  writeRoster(seating: Seating): string {
    const rows = [...seating].map(([{ id, name }, team]) => {
      const email = `${name.toLowerCase().replace(' ', '.')}@uni.example`;
      return `${id},${name},${email},${team?.section ?? ''},${team?.name ?? ''}\n`;
    });
    this.log.push(`The roster says: ${formatSeating(seating)}`);
    return this.#write('roster.csv', `id,name,email,section,team\n${rows.join('')}`);
  }

  writeAssignment({ number, dueMs, rules }: Week): string {
    const assignment = {
      title: `Week ${number}`,
      exercises: { [exercise]: 10 },
      due: new Date(dueMs).toISOString(),
      timeZone: 'UTC',
      attempts: rules.attempts,
      late: { percentPerDay: 10 },
    };
    return this.#write(`week-0${number}.json`, JSON.stringify(assignment));
  }

  /** Writes the submissions, in which a later upload replaces an earlier one of the same name. */
  writeSubmissions(week: Week, uploads: readonly Upload[]): string {
    const { delivery } = week.rules;
    const latest = listLatest(week, uploads);
    if (delivery !== 'folder') {
      const inner = delivery === 'Moodle download' ? '/hand-in.zip' : '';
      const files = Object.fromEntries(latest.map((one) => [one.name + inner, pack(week, one)]));
      return this.#write(`downloads/${week.nowMs}.zip`, zip(files, week.nowMs), week.nowMs);
    }
    const folder = `submissions/week-0${week.number}`;
    mkdirSync(join(this.dir, folder), { recursive: true });
    for (const one of latest)
      this.#write(`${folder}/${one.name}`, pack(week, one), one.submittedMs);
    return folder;
  }

  writeEmail(week: Week, upload: Upload): string {
    return this.#write(`mail/${upload.name}`, pack(week, upload), upload.submittedMs);
  }

  #write(name: string, content: string | Uint8Array, modifiedMs?: number): string {
    const path = join(this.dir, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
    if (modifiedMs) utimesSync(path, modifiedMs / 1000, modifiedMs / 1000);
    return name;
  }
}

/** Names an upload's entry as the week's platform does. */
export function getEntryName(week: Week, source: Student | Team): string {
  const { delivery, attempts } = week.rules;
  const label = isStudent(source) ? source.name : formatTeam(source);
  const all = [...week.received, ...week.waiting];
  const copies = all.filter((one) => one.source === source).length;
  if (delivery === 'Moodle download') return `${label}_${source.account}_assignsubmission_file`;
  if (delivery === 'Canvas download') {
    const words = label.toLowerCase().split(' ');
    const name = (isStudent(source) ? words.reverse() : words).join('');
    const serial = Math.round((week.nowMs - week.dueMs) / hourMs) + 600_000;
    const late = week.nowMs + writingMs > week.dueMs ? 'LATE_' : '';
    return `${name}_${late}${source.account}_${serial}_hand-in${copies > 0 ? `-${copies}` : ''}.zip`;
  }
  // Overwriting a file in a plain folder deletes an attempt, which matters if the best one counts.
  const keepsCopies = delivery === 'folder' && attempts === 'best' && copies > 0;
  return keepsCopies ? `${label} (${copies + 1}).zip` : `${label}.zip`;
}

/** Leaves out the uploads that a later one has replaced. Canvas gives that one another name. */
export function listLatest({ rules }: Week, uploads: readonly Upload[]): Upload[] {
  const getKey = (one: Upload) => (rules.delivery === 'Canvas download' ? one.source : one.name);
  return [...new Map(uploads.map((one) => [getKey(one), one])).values()];
}

/** Packs an upload as `hand-in` does. */
function pack({ number }: Week, upload: Upload): Uint8Array {
  const { signature, isRemembered, submittedMs } = upload;
  const format = { timeZone: 'UTC', dateStyle: 'medium', timeStyle: 'short' } as const;
  const time = new Date(submittedMs).toLocaleString('en-GB', format);
  const note = [
    `Week ${number}: your submission`,
    ...(signature.length > 0 ? [`From: ${formatNames(signature)}`] : []),
    `Created ${time} UTC with course version 0.12.0.`,
    ...(isRemembered ? [rememberedSignatureLine] : []),
  ];
  const files = { 'hand-in.txt': `${note.join('\n')}\n`, [`${exercise}.ts`]: formatCode(upload) };
  return zip(files, submittedMs);
}

function formatCode({ points, version }: Upload): string {
  const nodes = points === 4 ? 'nodes' : 'nodes.filter((n) => n.ready)';
  const fallback = points === 7 ? "'none'" : 'null';
  return `export function chooseNode(nodes) {
  return ${nodes}.toSorted((a, b) => a.pods - b.pods)[0]?.name ?? ${fallback};
}
export const version = ${version};
`;
}

/** Like most zip files, this has the school's local time (UTC), but doesn't name the zone. */
function zip(files: Record<string, string | Uint8Array>, ms: number): Uint8Array {
  const entries = Object.entries(files).map(([name, content]) => [name, Buffer.from(content)]);
  return zipSync(Object.fromEntries(entries), {
    mtime: new Date(ms).toISOString().replace('Z', ''),
  });
}
