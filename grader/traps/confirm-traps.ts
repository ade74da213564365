// The source only tells which lines a test could have run. To learn whether it did run one, we put a
// `throw` in front of that line and grade again: a test that fails just as before never got there.
import { parseSource } from '../syntax/syntax-tree.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import { addTraps, type MayHaveRun } from './find-traps.ts';

/** Each probe is a whole grading. Lines beyond this many aren't blamed unless they threw. */
const maxProbes = 4;
const probeMessage = 'this line ran';

interface TrapSources {
  readonly source: string;
  readonly stub: string;
  readonly imported: ReadonlyMap<string, string>;
}

/** Like `addTraps`, but doesn't blame a line that a test never ran. `regrade` grades another text. */
export async function addConfirmedTraps(
  record: ResultRecord,
  { source, stub, imported }: TrapSources,
  regrade: (source: string) => Promise<ResultRecord>,
): Promise<ResultRecord> {
  /** The ids of the tests that didn't run each probed line. */
  const missedBy = new Map<number, readonly string[]>();
  const mayHaveRun: MayHaveRun = ({ id = '', at }, line) =>
    missedBy.has(line)
      ? !missedBy.get(line)!.includes(id)
      : missedBy.size < maxProbes || line === at?.line;
  for (;;) {
    const explained = addTraps(record, source, stub, imported, mayHaveRun);
    const line = listUnconfirmedLines(explained).find((each) => !missedBy.has(each));
    if (line === undefined) return explained;
    const probed = insertProbe(source, line);
    const { tests } = probed ? await regrade(probed) : { tests: [] };
    const unaffected = record.tests.filter((test) => tests.some((other) => isSame(test, other)));
    missedBy.set(
      line,
      unaffected.map(({ id }) => id),
    );
  }
}

/** After a timeout, every probe could take as long again, so the source has to do. */
function listUnconfirmedLines({ tests }: ResultRecord): number[] {
  if (tests.some(({ status }) => status === 'timed-out')) return [];
  return tests.flatMap(({ trap, at }) =>
    trap && !trap.file && trap.line !== at?.line ? trap.line : [],
  );
}

/** Makes the statement on this line throw. Returns undefined unless that's in a block. */
function insertProbe(source: string, line: number): string | undefined {
  const lines = source.split('\n');
  const start = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0);
  const offset = start + lines[line - 1]!.search(/\S/);
  const statement = parseSource(source).nodes.findLast(
    ({ name, parent, from, text }) =>
      parent?.name === 'Block' &&
      /(Statement|VariableDeclaration)$/.test(name) &&
      from <= offset &&
      offset < from + text.length,
  );
  if (!statement) return undefined;
  const { from } = statement;
  return `${source.slice(0, from)}throw new Error('${probeMessage}');${source.slice(from)}`;
}

function isSame(test: TestResult, probed: TestResult): boolean {
  return (
    test.id === probed.id &&
    test.status === probed.status &&
    test.received === probed.received &&
    test.did.join() === probed.did.join() &&
    !probed.message.includes(probeMessage)
  );
}
