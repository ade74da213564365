import { createHash } from 'node:crypto';
import { type Difference, findDifferences } from './compare.ts';
import { generateCases } from './generate-cases.ts';
import { baseCases, readRecording } from './recording.ts';
import { runCases } from './run-cases.ts';
import type { Server } from './server.ts';
import type { Subject } from './subject.ts';

/**
 * Compares a server's responses with the recorded ones. With `sample`, runs only a deterministic
 * subset of roughly that many cases, plus those named in `extraCases`.
 */
export async function compareSubject(
  server: Server,
  subject: Subject,
  sample = Number.POSITIVE_INFINITY,
  extraCases: readonly string[] = [],
): Promise<Difference[]> {
  const recorded = readRecording(subject);
  // A power of two, so that the sample stays the same as the subject grows a little.
  const step = 2 ** Math.max(0, Math.round(Math.log2(recorded.size / sample)));
  const cases = [...generateCases(subject)].filter(
    ([name]) =>
      hashName(name) % step === 0 || baseCases.includes(name) || extraCases.includes(name),
  );
  return findDifferences(subject.name, recorded, await runCases(server, subject, new Map(cases)));
}

/** Samples by name, so that a new case doesn't shift the others in or out of the sample. */
function hashName(name: string): number {
  return createHash('sha256').update(name).digest().readUInt32BE();
}
