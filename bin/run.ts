import { CommanderError } from 'commander';
import { ClassInputError } from '../classroom/index.ts';
import { AuthorError } from '../exercises/index.ts';
import { withIssuesUrl } from '../grader/index.ts';
import { UsageError } from '../platform/index.ts';
import { activateLanguage, getCurrentLanguage } from './choose-language.ts';
import { describeSystemError } from './describe-system-error.ts';
import { type ExitCode, exitCode } from './exit-code.ts';
import { CancelledError } from './interrupt.ts';
import { createProgram } from './program.ts';
import { findWrongGuess, formatWrongGuess } from './suggest-command.ts';
import { hasMentionedNpxCourse, printText } from './terminal.ts';

/** Runs a command line and returns its exit code. Never throws. */
export async function run(args: readonly string[]): Promise<number> {
  const code = await runCommand(args);
  if (process.stderr.isTTY && (hasMentionedNpxCourse() || args.includes('--help'))) {
    const { getNpxWarning } = await import('./npx-warning.ts');
    const warning = getNpxWarning(process.cwd(), process.argv[1]!);
    if (warning) printText(`\n${warning}`, process.stderr);
  }
  return code;
}

async function runCommand(args: readonly string[]): Promise<number> {
  let code: ExitCode = exitCode.success;
  const words = args.length > 0 ? args : ['launch'];
  try {
    const guess = findWrongGuess(words);
    if (guess) {
      activateLanguage(getCurrentLanguage(undefined));
      return fail(formatWrongGuess(guess), exitCode.usage);
    }
    await createProgram((commandCode) => {
      code = commandCode;
    }, words[0]).parseAsync(words, { from: 'user' });
    return code;
  } catch (error) {
    return reportError(error);
  }
}

function reportError(error: unknown): number {
  if (error instanceof CancelledError) return fail(`\n${error.message}`, error.exitCode);
  // Commander has already printed the usage error.
  if (error instanceof CommanderError)
    return error.exitCode === 0 ? exitCode.success : exitCode.usage;
  if (error instanceof UsageError || error instanceof ClassInputError)
    return fail(`${error.message}\n${error.fix}`, exitCode.usage);
  if (error instanceof AuthorError)
    return fail(
      `There's an error in the course content.\n${error.message}`,
      exitCode.internalError,
    );
  const systemError = describeSystemError(error);
  if (systemError) return fail(systemError, exitCode.usage);
  return fail(
    `${withIssuesUrl('Internal error. Sorry, this is a bug in the course. Please report it and include the lines below.')}\n${formatStack(error)}`,
    exitCode.internalError,
  );
}

function fail(message: string, code: number): number {
  printText(`${message}\n`, process.stderr);
  return code;
}

function formatStack(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
