// What really happens in a simulated term, and the files that its platforms would produce.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { git, writeFiles } from '../../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../../grader/index.ts';
import type { Student, Teams } from './teams.ts';
import { Grants } from './true-marks.ts';

export const dayMs = 24 * 3_600_000;
export const exercise = 'start/warm-up';
const stub = readFileSync(join(courseRoot, 'exercises', exercise, 'stub.ts'), 'utf8');

export interface Code {
  readonly isCorrect: boolean;
  readonly version: number;
}

export interface Upload {
  readonly student: Student;
  readonly serial: number;
  readonly submittedMs: number;
  /** By the student's clock. */
  readonly packedMs: number;
  /** Null for the untouched stub. */
  readonly code: Code | null;
  readonly isEmailed: boolean;
}

/** What stays the same all term. */
export interface School {
  readonly dir: string;
  readonly platform: 'canvas' | 'moodle' | 'gradescope' | 'git';
  readonly attempts: 'last' | 'best';
  /** Whether one roster file serves every week. */
  readonly sharesRoster: boolean;
  /** Those who have joined so far, and haven't dropped the class. */
  readonly students: Student[];
  renames: number;
}

/** One assignment, with a penalty of 10% for each day late. */
export class Week {
  readonly teams: Teams = new Map();
  readonly uploads: Upload[] = [];
  readonly marks: Grants = new Grants(this.teams);
  readonly extensions: Grants = new Grants(this.teams);
  readonly #downloaded = new Set<Upload>();
  /** Times that the teacher has looked up and entered in the roster. */
  readonly enteredTimes = new Map<Student, number>();
  /** The times in the roster file, whether entered or from Moodle. */
  readonly rosterTimes = new Map<Student, number | undefined>();
  usesPlatformRoster = false;
  worth = 10;
  dueMs: number;
  nowMs: number;

  readonly dir: string;
  readonly rosterPath: string;

  constructor(
    readonly school: School,
    readonly number: number,
  ) {
    this.dir = join(school.dir, `week-${number}`);
    this.rosterPath = join(school.sharesRoster ? school.dir : this.dir, 'roster.csv');
    mkdirSync(this.dir, { recursive: true });
    this.dueMs = Date.UTC(2024, 2 * number, 10, 23, 59);
    this.nowMs = Date.UTC(2024, 2 * number, 8, 0, 30);
  }

  get students(): Student[] {
    return this.school.students.filter(({ firstWeek }) => firstWeek <= this.number);
  }

  get out(): string {
    return `results/week-${this.number}`;
  }

  /** Returns a student and their teammates. */
  getTeam(student: Student): Student[] {
    const team = this.teams.get(student);
    return team ? this.students.filter((one) => this.teams.get(one) === team) : [student];
  }

  /** Lists a team's uploads, except those that were replaced before anyone downloaded them. */
  listUploads(student: Student): Upload[] {
    const isKept = (upload: Upload) =>
      this.school.platform === 'git' ||
      upload.isEmailed ||
      this.#downloaded.has(upload) ||
      upload === this.findUpload(upload.student);
    return this.uploads.filter((one) => this.getTeam(one.student).includes(student) && isKept(one));
  }

  /** Commits an upload's code now, after a comment that's different each time. */
  commit(upload: Upload): void {
    const dir = join(this.dir, 'repositories', getLogin(upload.student));
    const date = new Date(this.nowMs).toISOString();
    const comment = upload.code ? `// Saved on ${date}\n` : '';
    writeFiles(dir, { [`${exercise}.ts`]: comment + formatCode(upload) });
    if (!existsSync(join(dir, '.git'))) git(dir, date, 'init', '--quiet');
    git(dir, date, 'add', '--all');
    git(dir, date, 'commit', '--quiet', '--allow-empty', '--message=work');
  }

  /** Returns the student's upload that the platform has now. */
  findUpload(student: Student): Upload | undefined {
    return this.uploads.findLast((upload) => upload.student === student && !upload.isEmailed);
  }

  writeAssignment(): void {
    const assignment = {
      title: `Week ${this.number}`,
      exercises: { [exercise]: this.worth },
      due: new Date(this.dueMs).toISOString(),
      timeZone: 'UTC',
      attempts: this.school.attempts,
      late: { percentPerDay: 10 },
    };
    writeFiles(this.dir, { 'assignment.json': JSON.stringify(assignment) });
  }

  writeRoster(): void {
    const { students } = this.school.sharesRoster ? this.school : this;
    const rows = students
      .toSorted((a, b) => a.last.localeCompare(b.last))
      .map((student) => {
        const entered = this.enteredTimes.get(student);
        const isWorksheet = this.school.platform === 'moodle' && this.usesPlatformRoster;
        this.rosterTimes.set(
          student,
          entered ?? (isWorksheet ? this.findUpload(student)?.submittedMs : undefined),
        );
        const submitted = entered ? new Date(entered).toISOString() : '';
        return {
          ...this.#getRosterRow(student),
          ...(this.enteredTimes.size > 0 && { submitted }),
          Team: this.teams.get(student)?.name ?? '',
          Extension: student.extraDays > 0 ? `${student.extraDays}d` : '',
          Notes: student.hasDoctorsNote ? "doctor's note" : '',
        };
      });
    const lines = [Object.keys(rows[0]!), ...rows.map(Object.values)];
    writeFileSync(this.rosterPath, lines.map((cells) => `"${cells.join('","')}"\n`).join(''));
  }

  /** Writes the student's zip file, and returns its path. */
  pack(upload: Upload): string {
    const path = join(this.dir, `work-${upload.serial}.zip`);
    writeZip(path, { [`${exercise}.ts`]: formatCode(upload) }, upload.packedMs);
    return path;
  }

  /** Writes the platform's download of all submissions, and returns its path. */
  writeDownload(): string {
    if (this.school.platform === 'git') return join(this.dir, 'repositories');
    const uploads = this.students.flatMap((student) => this.findUpload(student) ?? []);
    const files: Record<string, string | Buffer> = {};
    for (const upload of uploads) {
      this.#downloaded.add(upload);
      files[this.#getEntryName(upload)] = readFileSync(this.pack(upload));
    }
    if (this.school.platform === 'gradescope')
      files['submission_metadata.yml'] = uploads.map(formatMetadata).join('');
    const path = join(this.dir, `download-${this.nowMs}.zip`);
    writeZip(path, files, this.nowMs);
    return path;
  }

  isEntryOf(student: Student, entry: string): boolean {
    const serials = this.uploads.flatMap((one) => (one.student === student ? one.serial : []));
    return new RegExp([student.first, getLogin(student), ...serials].join('|'), 'i').test(entry);
  }

  #getEntryName({ student, serial, submittedMs }: Upload): string {
    const { index, prefix, first, last } = student;
    const late = submittedMs > this.dueMs ? 'LATE_' : '';
    return {
      canvas: `${(last + prefix.trim() + first).toLowerCase()}_${late}${48_210 + index}_${serial}_work.zip`,
      moodle: `${getName(student)}_${this.#getParticipant(index)}_assignsubmission_file/work.zip`,
      git: '',
      gradescope: `submission_${serial}/work.zip`,
    }[this.school.platform];
  }

  /** Moodle numbers the participants anew for each assignment. */
  #getParticipant(index: number): number {
    return 77_000 + 100 * this.number + index;
  }

  #getRosterRow(student: Student): Record<string, string | number> {
    const { index, prefix, first, last, number, email } = student;
    const name = getName(student);
    const upload = this.findUpload(student);
    if (this.school.platform === 'git')
      return { id: number, name, email, github: getLogin(student) };
    if (!this.usesPlatformRoster) return { id: number, name, email };
    return {
      gradescope: { Name: name, SID: number, Email: email },
      canvas: {
        Student: `${last}, ${prefix}${first}`,
        ID: 48_210 + index,
        'SIS User ID': number,
        'SIS Login ID': email.split('@')[0]!,
        Section: 'CS 452',
      },
      moodle: {
        Identifier: `Participant ${this.#getParticipant(index)}`,
        'Full name': name,
        'Email address': email,
        Status: upload ? 'Submitted for grading' : 'No submission',
        Grade: '',
        'Maximum Grade': this.worth.toFixed(2),
        'Grade can be changed': 'Yes',
        'Last modified (submission)': upload ? formatMoodleTime(upload.submittedMs) : '-',
        'Last modified (grade)': '-',
      },
    }[this.school.platform];
  }
}

function getName({ prefix, first, last }: Student): string {
  return `${prefix}${first} ${last}`;
}

function getLogin({ index }: Student): string {
  return `coder-${'wxyzv'[index]}`;
}

function formatCode({ code }: Upload): string {
  if (!code) return stub;
  const body = code.isCorrect
    ? 'return nodes.filter((n) => n.ready).sort((a, b) => a.pods - b.pods)[0]?.name ?? null;'
    : "return 'nowhere';";
  return `export function chooseNode(nodes) { ${body} }\nexport const version = ${code.version};\n`;
}

/** Like most zip files, this has the school's local time (UTC), but doesn't name the zone. */
function writeZip(path: string, files: Record<string, string | Buffer>, ms: number): void {
  const entries = Object.entries(files).map(([name, content]) => [name, Buffer.from(content)]);
  const mtime = new Date(ms).toISOString().replace('Z', '');
  writeFileSync(path, zipSync(Object.fromEntries(entries), { mtime }));
}

function formatMetadata({ student, serial, submittedMs }: Upload): string {
  return `submission_${serial}:
  :submitters:
  - :name: ${getName(student)}
    :sid: '${student.number}'
    :email: ${student.email}
  :created_at: ${new Date(submittedMs).toISOString().replace('T', ' ').replace('Z', ' Z')}
`;
}

function formatMoodleTime(ms: number): string {
  const format = (options: Intl.DateTimeFormatOptions): string =>
    new Date(ms).toLocaleString('en-GB', { timeZone: 'UTC', ...options });
  return [
    { weekday: 'long' } as const,
    { dateStyle: 'long' } as const,
    { timeStyle: 'short' } as const,
  ]
    .map(format)
    .join(', ');
}
