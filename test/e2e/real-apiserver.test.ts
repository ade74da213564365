import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { compareSubject } from '../oracle/compare-subject.ts';
import { findMissingProgram, KubeApiserver } from '../oracle/kube-apiserver.ts';
import { formatDifferences } from '../oracle/report.ts';
import type { Server } from '../oracle/server.ts';
import { listSubjects, readSubject, type Subject } from '../oracle/subject.ts';
import { nightly } from '../support/nightly.ts';

const missing = findMissingProgram();
if (missing) console.error(`\n*** SKIPPED: recordings are not checked, because ${missing} ***\n`);

const subjects = listSubjects().map(readSubject);

/** A definition, a policy or a webhook needs seconds to come into force. */
function waits({ settleSeconds, needs }: Subject): boolean {
  return Boolean(settleSeconds) || needs.some(({ kind }) => kind === 'CustomResourceDefinition');
}

describe.skipIf(missing)('the real apiserver still answers as recorded', () => {
  let apiserver: KubeApiserver;
  let server: Server;

  beforeAll(async () => {
    apiserver = new KubeApiserver();
    server = await apiserver.start();
  });
  afterAll(() => apiserver.close());

  async function check(subject: Subject, sample?: number): Promise<void> {
    const differences = await compareSubject(server, subject, sample);
    // Go walks through a map in a new order each time.
    const lasting = differences.filter(({ kind }) => kind !== 'order');
    expect(formatDifferences(lasting, 5), '"real" is the recording, "ours" is now').toBe('');
  }

  for (const subject of subjects) {
    if (!waits(subject)) it(`to some requests about ${subject.name}`, () => check(subject, 8));
    it(`to all requests about ${subject.name}`, nightly, () => check(subject));
  }
});
