#!/usr/bin/env node
import { enableRenameRetries, isWindows } from '../platform/index.ts';
// The CLI's entry point: runs the command in argv and sets the exit code.
import { exitCode } from './exit-code.ts';
import { exitWithSighup } from './exit-with-sighup.ts';
import { findRuntimeProblem } from './find-runtime-problem.ts';

// The reader may close the pipe early, as `head` does, or the terminal may close. Neither is an
// error, and the work continues.
for (const stream of [process.stdout, process.stderr])
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EIO') process.once('exit', exitWithSighup);
    else if (error.code !== 'EPIPE') throw error;
  });

// Deprecation warnings are for the course's maintainers. Users can't act on them.
process.noDeprecation = true;

const args = process.argv.slice(2);
const unsupported = args[0] === 'doctor' ? undefined : findRuntimeProblem();
if (unsupported) {
  process.stderr.write(`${unsupported.message}\n${unsupported.fix}\n`);
  process.exitCode = exitCode.usage;
} else {
  if (isWindows) enableRenameRetries();
  // Imported after the version check, because an older Node can't even parse all of it.
  const { run } = await import('./run.ts');
  process.exitCode = await run(args);
}
