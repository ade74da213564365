import { CommanderError } from 'commander';
import { ClassInputError } from '../classroom/index.ts';
import { AuthorError } from '../exercises/index.ts';
import { UsageError } from '../platform/index.ts';
import { type ExitCode, exitCode } from './exit-code.ts';
import { tellMachineTrouble } from './machine-trouble.ts';
import { courseProgram } from './program.ts';
import { hasNamedCommand, printText } from './terminal.ts';

/** Runs one command line and gives its exit code. Never throws. */
export async function run(args: readonly string[]): Promise<ExitCode> {
  const code = await runCommand(args);
  if (process.stderr.isTTY && (hasNamedCommand() || args.includes('--help'))) {
    const { tellForeignFolder } = await import('./foreign-folder.ts');
    const warning = tellForeignFolder(process.cwd(), process.argv[1]!);
    if (warning) printText(`\n${warning}`, process.stderr);
  }
  return code;
}

async function runCommand(args: readonly string[]): Promise<ExitCode> {
  let code: ExitCode = exitCode.done;
  try {
    await courseProgram((given) => {
      code = given;
    }).parseAsync(args.length > 0 ? [...args] : ['launch'], { from: 'user' });
    return code;
  } catch (error) {
    return report(error);
  }
}

function report(error: unknown): ExitCode {
  // Commander has said already what was wrong with the words.
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCode.done : exitCode.usage;
  if (error instanceof UsageError || error instanceof ClassInputError)
    return say(`${error.message}\n${error.fix}`, exitCode.usage);
  if (error instanceof AuthorError)
    return say(`There's an error in the course content.\n${error.message}`, exitCode.ourBug);
  const trouble = tellMachineTrouble(error);
  if (trouble) return say(trouble, exitCode.usage);
  return say(
    `Internal error. Sorry, this is a bug in the course. Please report it and include the lines below.\n${stackOf(error)}`,
    exitCode.ourBug,
  );
}

function say(message: string, code: ExitCode): ExitCode {
  printText(`${message}\n`, process.stderr);
  return code;
}

function stackOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
