import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type LineFilter, LineReader } from '../../../cluster/addons/log-collector/line-reader.ts';
import { ClusterFolder } from '../../../cluster/daemon/cluster-folder.ts';
import { LogFolder } from '../../../cluster/runtime/log/log-folder.ts';
import { LivingWorkspace } from '../../support/living-workspace.ts';

/** So many fill three files of a log. */
const count = 100_000;
const script = (name: string) =>
  `seq -f '${name} %06g ${'x'.repeat(100)}' 1 ${count}; printf 'the end'`;

let workspace: LivingWorkspace;
beforeAll(async () => {
  workspace = new LivingWorkspace();
  await workspace.up();
});
afterAll(() => workspace.remove());

const pods = '/api/v1/namespaces/default/pods';

function print(name: string): Promise<unknown> {
  const containers = [{ name: 'app', image: 'busybox', command: ['sh', '-c', script(name)] }];
  return workspace.api.request('POST', pods, {
    metadata: { name, labels: { app: name } },
    spec: { containers, restartPolicy: 'Never' },
  });
}

const texts = (wish: LineFilter) =>
  Array.from(new LineReader(workspace.root, wish).read(), ({ text }) => text);

/** The last number that a Pod has printed before its node was lost. */
function readLastNumber(name: string): number {
  const cluster = new ClusterFolder(workspace.root);
  const logs = ['node-1', 'node-2'].flatMap((node) =>
    new LogFolder(cluster.logsOf(node), true).list(),
  );
  const { files } = logs.find((log) => log.name.includes(`_${name}_`))!;
  // The newest file can be empty, or end in the middle of a line.
  const text = files.map(({ path }) => readFileSync(path, 'utf8')).join('\n');
  return Number(text.match(/\d{6}(?= x{100}\n)/g)!.at(-1));
}

/** The numbers that are missing among the collected lines of a Pod, up to the last one that its log had. */
function findLosses(name: string, last = count): number[] {
  const found = new Set(
    texts({ selector: `app=${name}` }).map((text) => Number(text.split(' ')[1])),
  );
  return Array.from({ length: last }, (_, i) => i + 1).filter((number) => !found.has(number));
}

it.skipIf(process.platform !== 'linux')(
  'each line is found after many files, a lost core, a lost cluster and a deleted Pod',
  async () => {
    const isCore = ({ command }: { readonly command: string }) => /node.*box\.cjs/.test(command);
    await print('one');
    await expect.poll(() => texts({ pod: 'one' }).length, { timeout: 30_000 }).toBeGreaterThan(0);
    await workspace.kill(workspace.processes.find(isCore)!.pid);
    await expect.poll(() => texts({ text: 'the end' }), { timeout: 60_000 }).toEqual(['the end']);
    expect(findLosses('one')).toEqual([]);

    await print('two');
    await workspace.api.request('DELETE', `${pods}/one`);
    await expect.poll(() => texts({ pod: 'two' }).length, { timeout: 30_000 }).toBeGreaterThan(0);
    await workspace.kill(workspace.cluster.pid);
    const written = readLastNumber('two');
    await workspace.up();
    await expect.poll(() => findLosses('two', written), { timeout: 60_000 }).toEqual([]);
    expect(findLosses('one'), 'its Pod is gone').toEqual([]);
  },
);
