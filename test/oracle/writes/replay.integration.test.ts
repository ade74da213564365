import { beforeAll, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../cluster/client/load-references.ts';
import { openCourseServer } from '../course-server.ts';
import { listRecordings, readRecording } from './recording.ts';
import { describeMismatch } from './report.ts';
import { prepareServer } from './run-sequence.ts';
import type { RunSequence } from './sequence.ts';

describe("the course's apiserver treats recorded writes as the real one did", () => {
  let run: RunSequence;

  beforeAll(async () => {
    run = await prepareServer(openCourseServer(await loadReferences()));
  });

  it.each(listRecordings())('%s', async (name) => {
    const { sequence, outcomes } = readRecording(name);
    expect(describeMismatch(sequence, outcomes, await run(sequence))).toBe('');
  });
});
