import { MissingPartError } from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';
import { msg, t } from '../../text/messages.ts';
import { getPageStyle, getTerminalInfo, printColored, printData, printText } from '../terminal.ts';
import {
  formatSimulationJson,
  formatSimulationText,
  type RecordedFrame,
  type SimulationRunInfo,
} from './format-simulation.ts';

interface PrintOptions {
  readonly pictures?: boolean;
  readonly json?: boolean;
  /**
   * If set, a terminal shows only the chapter titles and the last chapter, followed by this footer.
   */
  readonly footer?: string;
}

/** Prints a simulation's frames as text or JSON. */
export function printSimulation(
  { title, about, ...info }: SimulationRunInfo & { readonly title: string; readonly about: string },
  played: readonly RecordedFrame[],
  { pictures, json, footer }: PrintOptions,
): void {
  if (json) {
    printData(formatSimulationJson(info, played));
    return;
  }
  const { interactive } = getTerminalInfo();
  const drawn = pictures ? 'all' : interactive ? 'last' : 'none';
  const brief = interactive && !pictures && footer !== undefined;
  const style = { pictures: drawn, brief, ...getPageStyle() } as const;
  printColored(formatSimulationText({ ...info, title, about }, played, style));
  if (brief) printText(`\n${footer}`);
}

const referencesHint = msg('To run the simulation without your own files, add --references.');

/**
 * Prints why a part couldn't be loaded if the learner's file is at fault, since that isn't a usage
 * error. Throws UsageError for any other missing part, and rethrows unrelated errors.
 */
export function reportMissingPart(error: unknown): void {
  if (!(error instanceof MissingPartError)) throw error;
  if (!error.isLearnerFile) throw new UsageError(error.message, error.fix);
  printText(`${error.message}\n${error.fix}\n${t(referencesHint)}\n`, process.stderr);
}
