// A container looks for its Pod's shim, in each way that a process can enter a container.
import { readdirSync, readFileSync } from 'node:fs';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readOr } from '../../../../cluster/runtime/pod/process-usage.ts';
import { listProcesses } from '../../../../cluster/runtime/shim/process-table.ts';
import { wrapInTerminal } from '../../../oracle/containers/behavior.ts';
import { hasImages, hasPrograms } from '../../../support/test-images.ts';
import { canRunImages, createPod, ImageCluster } from './image-cluster.ts';

/**
 * Prints every way out that /proc offers: the shim's process, a directory from which its files or
 * a stage can be reached, and a socket or directory that this shell has inherited.
 */
const search = `
for process in /proc/[0-9]*; do
  grep -qas 'program[.]cjs.keep' $process/cmdline && echo "shim: $process"
  for folder in $process/root $process/cwd $process/fd/* $process/fd/*/..; do
    [ -d $folder/pod ] || [ -d $folder/mounts ] && echo "files: $folder"
  done
done
for fd in /proc/self/fd/*; do [ -S $fd ] || [ -d $fd ] && echo "descriptor: $fd"; done
echo searched`;

const idle = ['sleep', '600'];
const quickly = { terminationGracePeriodSeconds: 0, restartPolicy: 'Never' };
const canTest = canRunImages && hasImages('shop:1') && hasPrograms('script');
let cluster: ImageCluster;

describe.skipIf(!canTest)('a container', () => {
  beforeAll(async () => {
    cluster = new ImageCluster();
    cluster.load('shop:1');
    await cluster.up();
  });
  afterAll(() => cluster.remove());

  describe.for([
    ['loaded', { image: 'shop:1' }, {}],
    ['loaded-user', { image: 'shop:1', securityContext: { runAsUser: 1000 } }, {}],
    ['loaded-terminal', { image: 'shop:1', stdin: true, tty: true }, {}],
    ['loaded-shared', { image: 'shop:1' }, { shareProcessNamespace: true }],
    ['supplied', { image: 'busybox' }, {}],
    ['supplied-shared', { image: 'busybox' }, { shareProcessNamespace: true }],
  ] as const)('of the kind %s', ([name, container, spec]) => {
    const logs = (of: string) => cluster.kubectl(['logs', name, '-c', of]);

    beforeAll(async () => {
      const command = ['sh', '-c', `${search}; exec sleep 600`];
      const containers = [
        { name: 'app', ...container, command },
        { name: 'neighbor', image: 'shop:1', command: idle },
      ];
      await cluster.apply(createPod(name, {}, { ...quickly, ...spec, containers }));
      await cluster.waitFor('Ready', name);
    });

    it("can't reach the shim from its own command", async () => {
      await expect.poll(async () => (await logs('app')).trim()).toBe('searched');
    });

    it("can't reach the shim from exec or a terminal, or through either", async () => {
      const fromExec = `until [ -e /tmp/open ]; do sleep 0.1; done; { ${search}; } >/tmp/found`;
      const terminal = openTerminal(
        name,
        `touch /tmp/open; ${search}; until grep -qs searched /tmp/found; do sleep 0.1; done; cat /tmp/found`,
      );
      await cluster.exec(name, fromExec);
      expect((await terminal).stdout.match(/^(shim|files|descriptor|searched).*/gm)).toEqual([
        'searched',
        'searched',
      ]);
    });

    it("can't reach the shim from a debug container", async () => {
      const options = ['--target=app', '-c', 'debugger', '--image=busybox', '--profile=baseline'];
      await cluster.kubectl(['debug', name, ...options, '--', 'sh', '-c', search]);
      await expect.poll(() => logs('debugger')).toBe('searched');
    });
  });

  it.for(['shop:1', 'busybox'])("with %s can't signal the shim or its neighbor", async (image) => {
    const name = `killer-${image.replace(':', '')}`;
    const containers = [
      { name: 'neighbor', image, command: idle },
      {
        name: 'app',
        image,
        command: ['sh', '-c', 'sleep 600 & kill -9 -1; kill -9 0; echo alone'],
      },
    ];
    await cluster.apply(createPod(name, {}, { ...quickly, containers }));
    const getState = async () =>
      (await cluster.getPod(name)).status?.containerStatuses?.find((each) => each.name === 'app');
    await expect.poll(async () => (await getState())?.state?.terminated).toBeDefined();
    await expect.poll(() => cluster.exec(name, 'echo alive')).toBe('alive');
  });

  // A container can inspect a joining bubblewrap only for an instant, so this looks from outside.
  it("is entered from a stage that has none of the shim's files", async () => {
    await cluster.apply(createPod('staged', { command: idle }, quickly));
    await cluster.waitFor('Ready', 'staged');
    const marker = `staged-${process.pid}`;
    const command = cluster.exec('staged', `until [ -e /tmp/${marker} ]; do sleep 0.1; done`);
    const listStage = () => {
      const inner = listProcesses().find(({ pid }) => {
        const line = readOr(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8'), '');
        return line.startsWith('/init\0') && line.includes(marker);
      });
      return readdirSync(`/proc/${inner?.pid}/root`);
    };
    await expect.poll(listStage).toContain('mounts');
    const shimFolders = ['pod', 'images', 'opt'];
    expect(listStage().filter((name) => shimFolders.includes(name))).toEqual([]);
    await cluster.exec('staged', `touch /tmp/${marker}`);
    await command;
  });
});

function openTerminal(pod: string, script: string) {
  const command = [cluster.kubectlPath, 'exec', '-it', pod, '-c', 'app', '--', 'sh', '-c', script];
  const [program, ...args] = wrapInTerminal(command);
  return execa(program!, args, { env: cluster.kubectlEnv });
}
