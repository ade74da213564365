#!/usr/bin/env node
// The CLI's entry point: runs the command in argv and sets the exit code.
import { fileURLToPath } from 'node:url';
import {
  enableCompileCache,
  enableRenameRetries,
  isWindows,
  readBuildStamp,
} from '../platform/index.ts';
import { exitCode } from './exit-code.ts';
import { exitWithSighupIfTerminalCloses } from './exit-with-sighup.ts';
import { findRuntimeProblem } from './find-runtime-problem.ts';
import { refreshBuild } from './refresh-build.ts';

// The reader may close the pipe early, as `head` does, or the terminal may close. Neither is an
// error, and the work continues.
for (const stream of [process.stdout, process.stderr])
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EIO' && error.code !== 'EPIPE') throw error;
  });
exitWithSighupIfTerminalCloses();

// Deprecation warnings are for the course's maintainers. Users can't act on them.
process.noDeprecation = true;

const args = process.argv.slice(2);
const unsupported = findRuntimeProblem();
if (unsupported) {
  process.stderr.write(`${unsupported.message}\n${unsupported.fix}\n`);
  process.exitCode = exitCode.usage;
} else {
  // The check is here rather than in start.mjs, because older workspaces run this file directly.
  const root = fileURLToPath(new URL('..', import.meta.url));
  // A rebuild during tab completion would freeze the shell without a word.
  const skipsCheck = args[0] === 'completion' || import.meta.url.endsWith('?rebuilt');
  const build = skipsCheck ? 'current' : await refreshBuild(root);
  // The query makes Node load the new file instead of returning this module.
  if (build === 'rebuilt') await import(`${import.meta.url}?rebuilt`);
  // `doctor` reports the failure, provided that the previous build is still there.
  else if (build === 'current' || (args[0] === 'doctor' && readBuildStamp(root)))
    await runCommand();
  else process.exitCode = exitCode.usage;
}

async function runCommand(): Promise<void> {
  if (isWindows) enableRenameRetries();
  enableCompileCache();
  // Imported after the version check, because an older Node can't even parse all of it.
  const { run } = await import('./run.ts');
  process.exitCode = await run(args);
}
