import { ask } from './ask.ts';
import { compare, type Difference } from './compare.ts';
import { makeCases } from './make-cases.ts';
import { baseCases, readRecording } from './recording.ts';
import type { Server } from './server.ts';
import type { Subject } from './subject.ts';

/** How a server's answers differ from the recorded ones. With `sample`, only about so many cases are asked, always the same ones. */
export async function compareSubject(
  server: Server,
  subject: Subject,
  sample = Number.POSITIVE_INFINITY,
): Promise<Difference[]> {
  const recorded = readRecording(subject);
  const step = Math.max(1, Math.ceil(recorded.size / sample));
  const cases = [...makeCases(subject)].filter(
    ([name], i) => i % step === 0 || baseCases.includes(name),
  );
  return compare(subject.name, recorded, await ask(server, subject, new Map(cases)));
}
