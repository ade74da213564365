// Each file in transcripts/ has commands after `$ `, each followed by its output. To add a case,
// write its commands and run this file with RECORD=1. testing/fake-learner.ts lists the commands.
import './testing/fake-course.ts';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createLearner } from './testing/fake-course.ts';

const transcripts = join(import.meta.dirname, 'transcripts');

it.each(readdirSync(transcripts))('%s', async (name) => {
  const path = join(transcripts, name);
  const learner = createLearner();
  let actual = '';
  for (const line of readFileSync(path, 'utf8').split('\n')) {
    if (line.startsWith('## ')) actual += `${actual && '\n'}${line}\n`;
    if (line.startsWith('$ ')) actual += `${line}\n${tidy(await learner.run(line.slice(2)))}`;
  }
  if (process.env.RECORD === '1') writeFileSync(path, actual);
  expect(actual).toBe(readFileSync(path, 'utf8'));
});

/** Indents the output, and leaves out blank lines and the path of the temporary directory. */
function tidy(output: string): string {
  const lines = output.replace(/cd .*?&&/gs, 'cd my-cluster &&').split('\n');
  return lines.flatMap((line) => (line.trim() ? `    ${line.trimEnd()}\n` : [])).join('');
}
