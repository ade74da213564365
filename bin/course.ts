#!/usr/bin/env node
import { isWindows, makeRenamesPatient } from '../platform/index.ts';
// argv -> one command -> exit code.
import { exitCode } from './exit-code.ts';
import { hangUp } from './hang-up.ts';
import { findUnsupported } from './unsupported.ts';

// Who reads us may stop early, as `head` does, or close the terminal. The work goes on; it is not an error.
for (const stream of [process.stdout, process.stderr])
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EIO') process.once('exit', hangUp);
    else if (error.code !== 'EPIPE') throw error;
  });

// How a package will change is for those who make the course. Those who use it can do nothing about it.
process.noDeprecation = true;

const args = process.argv.slice(2);
const unsupported = args[0] === 'doctor' ? undefined : findUnsupported();
if (unsupported) {
  process.stderr.write(`${unsupported.what}\n${unsupported.fix}\n`);
  process.exitCode = exitCode.usage;
} else {
  if (isWindows) makeRenamesPatient();
  // Loaded only now, because an older node cannot even read all of it.
  const { run } = await import('./run.ts');
  process.exitCode = await run(args);
}
