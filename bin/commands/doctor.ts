import { execa } from 'execa';
import { readCatalog, secretFiles } from '../../exercises/index.ts';
import {
  courseRoot,
  courseVersion,
  findCompiler,
  getSandboxReport,
  type ResultRecord,
  suggestIsolation,
} from '../../grader/index.ts';
import {
  chooseEditor,
  courseContents,
  findProjectProblems,
  findUnwritable,
  findWorkspace,
  planScaffoldUpdate,
  restoreEditor,
  statePath,
  type Workspace,
} from '../../learner/index.ts';
import {
  getPermissionFixCommand,
  isWindows,
  quoteShellArg,
  UsageError,
  windowsClusterFinding,
} from '../../platform/index.ts';
import { describeSystemError } from '../describe-system-error.ts';
import { isBuildStale } from '../refresh-build.ts';
import { getTerminalInfo, printJson, printText } from '../terminal.ts';
import { withGrader } from '../with-grader.ts';
import { formatKubectlInstall } from './cluster/installed-programs.ts';
import { getInstallCommand } from './cluster/lesson-tools.ts';
import {
  checkImages,
  checkNftables,
  checkPods,
  checkRunningCluster,
  checkServices,
} from './doctor-cluster.ts';
import { checkMirror, checkTempDirectory } from './doctor-disk.ts';
import type { DoctorFinding } from './doctor-finding.ts';

interface DoctorOptions {
  readonly json?: boolean;
  readonly workspace?: string;
}

const oldestKubectlMinor = 28;
/** `kubectl version` warns if it's more than one minor version away from this. */
const clusterMinor = 34;

const symbols = { good: '✓', note: '-', bad: '✗' } as const;

/** Checks this machine's setup and prints each finding with advice on fixing it. */
export async function doctor({ json, workspace }: DoctorOptions): Promise<void> {
  const gradingFinding = await checkGrading();
  const findings = [
    describeNode(),
    gradingFinding,
    // If grading doesn't work, the sandbox's strength is irrelevant.
    ...(gradingFinding.state === 'good' ? [await checkSandbox()] : []),
    checkTempDirectory(),
    checkEditor(),
    await checkTypeScript(),
    ...checkWorkspace(workspace),
    ...(isWindows
      ? [{ ...windowsClusterFinding, advice: await suggestIsolation() }]
      : await checkCluster(gradingFinding.state === 'good')),
    checkTerminal(),
    ...checkBuild(),
    ...(isWindows ? [] : await checkRunningCluster(workspace)),
  ];
  if (json) printJson({ course: courseVersion, findings });
  else printText(formatFindings(findings));
}

async function checkCluster(canStartSandboxes: boolean): Promise<DoctorFinding[]> {
  return [
    // If sandboxes can't start, the Pod check would only time out.
    ...(canStartSandboxes
      ? [await checkPods(), checkServices(), checkImages(), await checkNftables()]
      : []),
    await checkKubectl(),
    await checkTool(
      'etcdctl',
      ['version'],
      `the etcd lessons need it: ${getInstallCommand(['etcdctl'])}`,
    ),
    await checkTool(
      'curl',
      ['--version'],
      `the lessons use it to send requests to Services: ${getInstallCommand(['curl'])}`,
    ),
    await checkTool('dig', ['-v'], `the DNS lesson needs it: ${getInstallCommand(['dig'])}`),
  ];
}

function formatFindings(findings: readonly DoctorFinding[]): string {
  const width = Math.max(...findings.map(({ name }) => name.length));
  const lines = findings.flatMap(({ name, state, found, advice }) => [
    `${symbols[state]} ${name.padEnd(width)}  ${found}`,
    ...(advice ? [`  ${' '.repeat(width)}  To do: ${advice}`] : []),
  ]);
  return `course ${courseVersion}\n\n${lines.join('\n')}\n`;
}

/** No command gets this far on a Node that's too old. */
function describeNode(): DoctorFinding {
  const found = `${process.versions.node} on ${process.platform}`;
  return { name: 'node', state: 'good', found, advice: null };
}

/** Every command tries to rebuild a stale build first, so this only finds one if that failed. */
function checkBuild(): DoctorFinding[] {
  if (!isBuildStale(courseRoot)) return [];
  const found = "the course was built from another commit, and couldn't update its build";
  const advice = `run npm ci in ${quoteShellArg(courseRoot)}`;
  return [{ name: 'build', state: 'bad', found, advice }];
}

async function checkSandbox(): Promise<DoctorFinding> {
  const { strength, meaning } = await getSandboxReport();
  return {
    name: 'sandbox',
    state: strength === 'bubblewrap' ? 'good' : 'note',
    found: `${strength}. ${meaning}`,
    advice: strength === 'bubblewrap' ? null : await suggestIsolation(),
  };
}

/** Grades the shortest exercise's reference solution the same way as a learner's file. */
async function checkGrading(): Promise<DoctorFinding> {
  const name = 'grading';
  try {
    const { status, problem, sandbox, durationMs } = await gradeSampleExercise();
    if (status === 'passed') {
      const found = `a reference solution passed in ${durationMs} ms in the "${sandbox}" sandbox`;
      return { name, state: 'good', found, advice: null };
    }
    const [message, fix] = (problem?.message ?? 'a reference solution failed').split('\n');
    return { name, state: 'bad', found: message!, advice: fix ?? null };
  } catch (error) {
    const [message, fix] = (describeSystemError(error) ?? String(error)).split('\n');
    return { name, state: 'bad', found: message!, advice: fix ?? null };
  }
}

async function gradeSampleExercise(): Promise<ResultRecord> {
  const exercise = readCatalog(courseRoot).toSorted((a, b) => a.minutes - b.minutes)[0]!;
  const root = exercise.answerKey;
  return withGrader((grader) => grader.grade({ exercise, root, file: secretFiles.reference }));
}

function checkEditor(): DoctorFinding {
  try {
    const { command, reason } = chooseEditor(restoreEditor(process.env));
    return { name: 'editor', state: 'good', found: `${command} (${reason})`, advice: null };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { name: 'editor', state: 'note', found: error.message, advice: error.fix };
  }
}

async function checkTypeScript(): Promise<DoctorFinding> {
  const compiler = await findCompiler();
  return compiler
    ? {
        name: 'type checker',
        state: 'good',
        found: 'TypeScript found: verdicts include type errors',
        advice: null,
      }
    : {
        name: 'type checker',
        state: 'note',
        found: "TypeScript not found: verdicts won't include type errors",
        advice: 'npm install --global typescript',
      };
}

function checkWorkspace(flag?: string): DoctorFinding[] {
  const name = 'workspace';
  try {
    const workspace = findWorkspace({ from: process.cwd(), flag });
    const { dir } = workspace;
    const unwritable = findUnwritable(statePath(dir));
    if (!unwritable)
      return [
        { name, state: 'good', found: dir, advice: null },
        checkMirror(workspace),
        ...checkProject(workspace),
      ];
    const found = `${unwritable} isn't writable, so your progress won't be saved`;
    return [{ name, state: 'bad', found, advice: getPermissionFixCommand(unwritable, dir) }];
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return [{ name, state: 'note', found: error.message, advice: error.fix }];
  }
}

/** Finds what keeps the learner from running their files with Node and vitest. */
function checkProject(workspace: Workspace): DoctorFinding[] {
  const outdated = planScaffoldUpdate(workspace, courseContents([]));
  const problems =
    outdated.length > 0
      ? [{ message: `missing or out of date: ${outdated.join(', ')}`, fix: 'npx course update' }]
      : findProjectProblems(workspace.dir);
  return problems.map(({ message, fix }) => ({
    name: 'project',
    state: 'note',
    found: message,
    advice: fix,
  }));
}

async function checkKubectl(): Promise<DoctorFinding> {
  const advice = `checkpoints and goals need kubectl 1.${oldestKubectlMinor} or later:${formatKubectlInstall(process)}`;
  const finding = await checkTool('kubectl', ['version', '--client'], advice);
  const [version, minor] = /v1\.(\d+)\.\d+/.exec(finding.found) ?? [];
  if (Number(minor) < oldestKubectlMinor)
    return { ...finding, state: 'note', found: `${version}, which is too old`, advice };
  return Math.abs(Number(minor) - clusterMinor) > 1
    ? { ...finding, found: `${version}; ignore its warning that the cluster is 1.${clusterMinor}` }
    : finding;
}

async function checkTool(name: string, args: string[], advice: string): Promise<DoctorFinding> {
  const { stdout, stderr, failed } = await execa(name, args, { reject: false, timeout: 5000 });
  if (failed) return { name, state: 'note', found: 'not found', advice };
  return { name, state: 'good', found: String(stdout || stderr).split(/\n| \(/)[0]!, advice: null };
}

function checkTerminal(): DoctorFinding {
  const { columns, rows, colors, interactive } = getTerminalInfo();
  if (!interactive)
    return {
      name: 'terminal',
      state: 'note',
      found: 'none: output goes to a pipe or a file',
      advice: null,
    };
  const isTooSmall = columns < 80 || rows < 24;
  const size = `${columns}x${rows}, ${colors} colors`;
  return {
    name: 'terminal',
    state: isTooSmall ? 'note' : 'good',
    found: size,
    advice: isTooSmall ? 'resize it to at least 80x24' : null,
  };
}
