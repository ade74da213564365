import { MissingPartError } from '../../grader/index.ts';
import { UsageError } from '../../platform/index.ts';
import { getPageStyle, getTerminalInfo, printColored, printData, printText } from '../terminal.ts';
import {
  type Played,
  type SimulationFacts,
  simulationJson,
  simulationText,
} from './simulation-text.ts';

/** In which form it is wanted. */
interface PrintOptions {
  readonly pictures?: boolean;
  readonly json?: boolean;
  /** What a terminal says below a long text, of which it gets only the titles and the last chapter. */
  readonly more?: string;
}

/** Prints what was played, for people or for programs. */
export function printSimulation(
  { title, about, ...facts }: SimulationFacts & { readonly title: string; readonly about: string },
  played: readonly Played[],
  { pictures, json, more }: PrintOptions,
): void {
  if (json) {
    printData(simulationJson(facts, played));
    return;
  }
  const { interactive } = getTerminalInfo();
  const drawn = pictures ? 'all' : interactive ? 'last' : 'none';
  const brief = interactive && !pictures && more !== undefined;
  const looks = { pictures: drawn, brief, ...getPageStyle() } as const;
  printColored(simulationText({ ...facts, title, about }, played, looks));
  if (brief) printText(`\n${more}`);
}

const withoutOwn = 'To run the simulation without your own files, add --references.';

/** Says why a part cannot play: a mistake in the learner's file is no wrong usage. Throws UsageError, and what is something else. */
export function tellMissingPart(error: unknown): void {
  if (!(error instanceof MissingPartError)) throw error;
  if (!error.isLearnerFile) throw new UsageError(error.message, error.fix);
  printText(`${error.message}\n${error.fix}\n${withoutOwn}\n`, process.stderr);
}
