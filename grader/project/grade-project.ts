import { finalProject } from '../../exercises/index.ts';
import { escapeControlChars } from '../../text/index.ts';
import { hashText } from '../bundle/hash.ts';
import { courseVersion } from '../course-version.ts';
import { getSandboxReport, suggestIsolation } from '../sandbox/strength.ts';
import { projectDir } from '../solution/project-paths.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import { computeGroupPoints } from '../verdict/rules/group-points.ts';
import { getProjectHash, projectGrading } from './final-project.ts';
import { type ProjectHold, toHold } from './hold.ts';
import { type JudgeOptions, runJudge } from './judge-process.ts';
import { type ProjectFiles, type ProjectLimits, projectLimits, type Verdict } from './protocol.ts';

export interface ProjectRequest {
  /** Every file becomes executable, because archives don't keep modes reliably. */
  readonly files: ProjectFiles;
  /** The absolute path of the teacher's own project directory, which needn't exist. */
  readonly packagesDir: string;
  readonly signal?: AbortSignal | undefined;
  /** Receives one line for each trial, and more during a long one. */
  readonly onProgress?: ((text: string) => void) | undefined;
  readonly limits?: Partial<ProjectLimits>;
}

export interface ProjectResult {
  /** If there's a hold, it's `not-gradable`, and has the points of the stages that passed. */
  readonly record: ResultRecord;
  readonly hold?: ProjectHold;
}

const maxMessageLength = 8000;

/**
 * Runs a final project's stages in bubblewrap, until one fails. The watchdog needs the caller's
 * event loop. Rejects with the signal's reason if it's aborted.
 */
export async function gradeProject(request: ProjectRequest): Promise<ProjectResult> {
  const { files, packagesDir, onProgress, signal = new AbortController().signal } = request;
  signal.throwIfAborted();
  const startedAt = performance.now();
  const limits = { ...projectLimits, ...request.limits };
  let passedStages = 0;
  const verdict = await findVerdict({
    files: new Map(files.entries().filter(([path]) => !isInPackages(path))),
    packagesDir,
    limits,
    signal,
    onMessage(message) {
      if ('progress' in message) onProgress?.(message.progress);
      if ('passedStages' in message) passedStages = message.passedStages;
    },
  });
  const hold = verdict.hold && toHold(verdict.hold, packagesDir, limits);
  const tests = listTests(passedStages, verdict.failure);
  const record = createRecord(files, tests, hold, performance.now() - startedAt);
  return { record, ...(hold && { hold }) };
}

function isInPackages(path: string): boolean {
  return projectGrading.packageFolders.some((folder) => folder === path.split('/')[0]);
}

async function findVerdict(options: JudgeOptions): Promise<Verdict> {
  if (getSandboxReport().strength !== 'bubblewrap')
    return { hold: { reason: 'no-sandbox', detail: suggestIsolation() } };
  if (!options.files.has('run'))
    return { failure: 'There is no file `concierge/run`, which has to start your controller.' };
  return runJudge(options);
}

function listTests(passedStages: number, failure: string | undefined): TestResult[] {
  return Object.keys(projectGrading.points).map((group, stage) => {
    const name = `passes the trials of stage ${stage + 1}`;
    const hasFailed = stage === passedStages && failure !== undefined;
    return {
      id: `${group} > ${name}`,
      group,
      name,
      status: hasFailed ? 'failed' : stage < passedStages ? 'passed' : 'not-run',
      message: hasFailed ? escapeControlChars(failure, maxMessageLength) : '',
      did: [],
      expected: null,
      received: null,
      at: null,
      output: '',
      seed: null,
    };
  });
}

function createRecord(
  files: ProjectFiles,
  tests: TestResult[],
  hold: ProjectHold | undefined,
  durationMs: number,
): ResultRecord {
  const groups = computeGroupPoints(projectGrading.points, tests);
  const hashes = Array.from(files, ([path, content]) => `${hashText(content)} ${path}`);
  const hasPassed = tests.every(({ status }) => status === 'passed');
  return {
    format: 'course/result/v1',
    exercise: finalProject.goal,
    submission: { file: projectDir, hash: hashText(hashes.sort().join('\0')) },
    suite: { hash: getProjectHash() },
    course: { version: courseVersion },
    sandbox: getSandboxReport().strength,
    seed: 0,
    status: hold ? 'not-gradable' : hasPassed ? 'passed' : 'failed',
    problem: hold ? { kind: hold.reason, message: hold.message, at: null } : null,
    typeErrors: null,
    points: groups.reduce((sum, { earned }) => sum + earned, 0),
    maxPoints: groups.reduce((sum, { worth }) => sum + worth, 0),
    groups,
    durationMs: Math.round(durationMs),
    boxesEnded: 0,
    tests,
  };
}
