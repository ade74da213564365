import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type LineFilter, LineReader } from '../../../cluster/addons/log-collector/line-reader.ts';
import { ClusterFolder } from '../../../cluster/daemon/cluster-folder.ts';
import { LogFolder } from '../../../cluster/runtime/log/log-folder.ts';
import { LiveWorkspace } from '../../support/live-workspace.ts';

/** Enough lines to fill three log files. */
const lineCount = 100_000;
const script = (name: string) =>
  `seq -f '${name} %06g ${'x'.repeat(100)}' 1 ${lineCount}; printf 'the end'`;

let workspace: LiveWorkspace;
beforeAll(async () => {
  workspace = new LiveWorkspace();
  await workspace.up();
});
afterAll(() => workspace.remove());

const podsPath = '/api/v1/namespaces/default/pods';

function createLoggingPod(name: string): Promise<unknown> {
  const containers = [{ name: 'app', image: 'busybox', command: ['sh', '-c', script(name)] }];
  return workspace.api.request('POST', podsPath, {
    metadata: { name, labels: { app: name } },
    spec: { containers, restartPolicy: 'Never' },
  });
}

const readLines = (query: LineFilter) =>
  Array.from(new LineReader(workspace.root, query).read(), ({ text }) => text);

/** Returns the last line number that a Pod printed before its node was killed. */
function readLastNumber(name: string): number {
  const cluster = new ClusterFolder(workspace.root);
  const logs = ['node-1', 'node-2'].flatMap((node) =>
    new LogFolder(cluster.logsOf(node), true).list(),
  );
  const { files } = logs.find((log) => log.name.includes(`_${name}_`))!;
  // The newest file may be empty or end in the middle of a line.
  const text = files.map(({ path }) => readFileSync(path, 'utf8')).join('\n');
  return Number(text.match(/\d{6}(?= x{100}\n)/g)!.at(-1));
}

/** Returns the line numbers from 1 to `last` that are missing from a Pod's collected logs. */
function findMissingLines(name: string, last = lineCount): number[] {
  const collected = new Set(
    readLines({ selector: `app=${name}` }).map((text) => Number(text.split(' ')[1])),
  );
  return Array.from({ length: last }, (_, i) => i + 1).filter((number) => !collected.has(number));
}

it.skipIf(process.platform !== 'linux')(
  'collects every line across log rotation, a core crash, a cluster crash and Pod deletion',
  async () => {
    const isCore = ({ command }: { readonly command: string }) => /node.*box\.cjs/.test(command);
    await createLoggingPod('one');
    await expect
      .poll(() => readLines({ pod: 'one' }).length, { timeout: 30_000 })
      .toBeGreaterThan(0);
    await workspace.kill(workspace.processes.find(isCore)!.pid);
    await expect
      .poll(() => readLines({ text: 'the end' }), { timeout: 60_000 })
      .toEqual(['the end']);
    expect(findMissingLines('one')).toEqual([]);

    await createLoggingPod('two');
    await workspace.api.request('DELETE', `${podsPath}/one`);
    await expect
      .poll(() => readLines({ pod: 'two' }).length, { timeout: 30_000 })
      .toBeGreaterThan(0);
    await workspace.kill(workspace.cluster.pid);
    const written = readLastNumber('two');
    await workspace.up();
    await expect.poll(() => findMissingLines('two', written), { timeout: 60_000 }).toEqual([]);
    expect(findMissingLines('one'), 'its Pod is gone').toEqual([]);
  },
);
