import { parseArgs } from 'node:util';
import { loadReferences } from '../../cluster/client/load-references.ts';
import type { Difference } from './compare.ts';
import { compareSubject } from './compare-subject.ts';
import { openCourseServer } from './course-server.ts';
import { generateCases } from './generate-cases.ts';
import { matchesKnownDifference, readKnownDifferences } from './known-differences.ts';
import { KubeApiserver } from './kube-apiserver.ts';
import { openKubeconfig } from './real-server.ts';
import { writeRecording } from './recording.ts';
import { countRequests, formatDifferences } from './report.ts';
import { runCases } from './run-cases.ts';
import type { Server } from './server.ts';
import { listSubjects, readSubject, type Subject } from './subject.ts';
import { compareWrites } from './writes/command.ts';

const options = {
  record: { type: 'boolean' },
  kubeconfig: { type: 'string' },
  kind: { type: 'string', default: '' },
  request: { type: 'string', default: '' },
  most: { type: 'string', default: '15' },
  meant: { type: 'boolean' },
  writes: { type: 'string' },
  self: { type: 'boolean' },
  shrink: { type: 'boolean' },
  keep: { type: 'string' },
} as const;

/**
 * The entry point of `npm run oracle`, which compares the course's apiserver with recordings of the
 * real one. See test/README.md for the options.
 */
async function main(): Promise<void> {
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  if (values.writes !== undefined) return compareWrites(values.writes, values);
  const subjects = chooseSubjects(positionals);
  if (values.record && values.kubeconfig) await record(openKubeconfig(values.kubeconfig), subjects);
  else if (values.record) await recordFromNewApiserver(subjects);
  const differences = await compareAll(subjects);
  const requests = subjects.reduce((sum, subject) => sum + generateCases(subject).size, 0);
  const wronglyAccepted = differences.filter(({ kind }) => kind === 'taken').length;
  const knownDifferences = readKnownDifferences();
  const unexpected = differences.filter(
    (each) => !knownDifferences.some((entry) => matchesKnownDifference(entry, each)),
  );
  const shown = (values.meant ? differences : unexpected).filter(
    ({ kind, request }) => kind.match(values.kind) && request.match(values.request),
  );
  console.log(formatDifferences(shown, Number(values.most)));
  console.log(
    `${unexpected.length > 0 ? 'Failed' : 'Passed'}: ${subjects.length} subjects, ${requests} requests. ${countRequests(differences)} responses differ, ${countRequests(unexpected)} of them unintentionally. ${wronglyAccepted} invalid requests are accepted.`,
  );
  process.exitCode = unexpected.length > 0 ? 1 : 0;
}

/** Selects subjects by name. A trailing `*` matches any suffix. */
function chooseSubjects(names: readonly string[]): Subject[] {
  const all = listSubjects();
  const chosen = (names.length > 0 ? names : ['*']).flatMap((name) => {
    const matches = (each: string) =>
      name.endsWith('*') ? each.startsWith(name.slice(0, -1)) : each === name;
    if (all.some(matches)) return all.filter(matches);
    throw new Error(`There is no subject "${name}". Choose from: ${all.join(', ')}.`);
  });
  return chosen.map(readSubject);
}

async function record(server: Server, subjects: readonly Subject[]): Promise<void> {
  for (const subject of subjects) {
    const responses = await runCases(server, subject, generateCases(subject));
    for (const [name, { code, message }] of responses) {
      if (code === 0 || (code >= 300 && ['create', 'status'].includes(name)))
        throw new Error(`${subject.name}, "${name}" must start from a valid object: ${message}`);
    }
    writeRecording(subject, responses);
  }
}

async function recordFromNewApiserver(subjects: readonly Subject[]): Promise<void> {
  const apiserver = new KubeApiserver();
  try {
    await record(await apiserver.start(), subjects);
  } finally {
    await apiserver.close();
  }
}

async function compareAll(subjects: readonly Subject[]): Promise<Difference[]> {
  const parts = await loadReferences();
  const differences: Difference[] = [];
  for (const subject of subjects)
    differences.push(...(await compareSubject(openCourseServer(parts), subject)));
  return differences;
}

await main().catch((error: Error) => {
  console.error(error.message);
  process.exitCode = 2;
});
