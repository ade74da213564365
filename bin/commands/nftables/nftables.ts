import { type NftablesReport, runNftables } from '../../../cluster/index.ts';
import { type Exercise, readCatalog } from '../../../exercises/index.ts';
import { courseRoot, courseVersion, MissingPartError } from '../../../grader/index.ts';
import { findWorkspace } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { findExercise } from '../../../presenter/index.ts';
import { renderLines } from '../../../text/index.ts';
import { t } from '../../../text/messages.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { getPageStyle, printColored, printJson, printText } from '../../terminal.ts';
import { formatAdvice, renderReport } from './render-report.ts';

interface NftablesOptions {
  readonly workspace?: string;
  readonly references?: boolean;
  readonly json?: boolean;
}

/** Sends real connections through the learner's nftables rules and prints where they went. */
export async function nftables(options: NftablesOptions): Promise<ExitCode> {
  const exercise = findExercise(readCatalog(courseRoot), 'proxy/nftables');
  const search = { from: process.cwd(), flag: options.workspace, courseVersion };
  const root = options.references ? null : findWorkspace(search).dir;
  const report = await createReport(exercise, root);
  const services = report.syncs.flatMap((sync) => sync.services);
  const ok = report.problem === null && services.every((service) => service.ok);
  const file = root === null ? null : exercise.file;
  if (options.json) printJson({ format: 'course/nftables/v1', file, ok, ...report });
  else {
    const { width, color } = getPageStyle();
    printColored(renderLines(renderReport(report, file, width), { color }));
    if (file && !report.isMachineProblem) printText(formatAdvice(exercise.id, ok));
  }
  if (report.isMachineProblem) return exitCode.usage;
  return ok ? exitCode.success : exitCode.notPassed;
}

async function createReport(exercise: Exercise, root: string | null): Promise<NftablesReport> {
  try {
    return await runNftables(exercise, root);
  } catch (error) {
    if (!(error instanceof MissingPartError)) throw error;
    if (error.isLearnerFile) return { syncs: [], problem: error.message };
    throw new UsageError(error.message, t('To use your own file, leave out --references.'));
  }
}
