import { parseArgs } from 'node:util';
import { loadReferences } from '../../cluster/kubernetes/testing/references.ts';
import { ask } from './ask.ts';
import { compare, type Difference } from './compare.ts';
import { openCourseServer } from './course-server.ts';
import { makeCases } from './make-cases.ts';
import { explains, readMeant } from './meant.ts';
import { openKubeconfig } from './real-server.ts';
import { readRecording, writeRecording } from './recording.ts';
import { countRequests, formatDifferences } from './report.ts';
import type { Server } from './server.ts';
import { listSubjects, readSubject, type Subject } from './subject.ts';

const options = {
  record: { type: 'boolean' },
  kubeconfig: { type: 'string' },
  kind: { type: 'string', default: '' },
  request: { type: 'string', default: '' },
  most: { type: 'string', default: '15' },
  meant: { type: 'boolean' },
} as const;

/** `npm run oracle`: test/README.md has its options. */
async function main(): Promise<void> {
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const subjects = chooseSubjects(positionals);
  if (values.record) await record(openKubeconfig(values.kubeconfig!), subjects);
  const { requests, differences } = await compareAll(subjects);
  const meant = readMeant();
  const open = differences.filter((each) => !meant.some((entry) => explains(entry, each)));
  const shown = (values.meant ? differences : open).filter(
    ({ kind, request }) => kind.match(values.kind) && request.match(values.request),
  );
  console.log(formatDifferences(shown, Number(values.most)));
  console.log(
    `${subjects.length} subjects, ${requests} requests. ${countRequests(differences)} answers differ, ${countRequests(open)} of them in a way that is not meant.`,
  );
  process.exitCode = open.length > 0 ? 1 : 0;
}

/** A name can end in `*`. */
function chooseSubjects(names: readonly string[]): Subject[] {
  const all = listSubjects();
  const chosen = (names.length > 0 ? names : ['*']).flatMap((name) => {
    const isMeant = (each: string) =>
      name.endsWith('*') ? each.startsWith(name.slice(0, -1)) : each === name;
    if (all.some(isMeant)) return all.filter(isMeant);
    throw new Error(`There is no subject "${name}". Choose from: ${all.join(', ')}.`);
  });
  return chosen.map(readSubject);
}

async function record(server: Server, subjects: readonly Subject[]): Promise<void> {
  for (const subject of subjects) {
    const answers = await ask(server, subject, makeCases(subject));
    for (const [name, { code, message }] of answers)
      if (code === 0 || (code >= 300 && ['create', 'status'].includes(name)))
        throw new Error(`${subject.name}, "${name}" must start from a valid object: ${message}`);
    writeRecording(subject, answers);
  }
}

async function compareAll(subjects: readonly Subject[]) {
  const parts = await loadReferences();
  const differences: Difference[] = [];
  let requests = 0;
  for (const subject of subjects) {
    const real = readRecording(subject);
    const ours = await ask(openCourseServer(parts), subject, makeCases(subject));
    differences.push(...compare(subject.name, real, ours));
    requests += real.size;
  }
  return { requests, differences };
}

await main().catch((error: Error) => {
  console.error(error.message);
  process.exitCode = 2;
});
