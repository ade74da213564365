// Runs the table of container behaviors as Pods. test/oracle/containers/runc.integration.test.ts checks its
// answers against a real runtime.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Container, PodSpec } from 'course/kit';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, it, vi } from 'vitest';
import {
  OciLayout,
  packTar,
} from '../../../../cluster/runtime/image-store/testing/build-archive.ts';
import {
  type Exit,
  runBehavior,
  type StartedPod,
  sh,
  timeoutMs,
} from '../../../oracle/containers/behavior.ts';
import { behaviors } from '../../../oracle/containers/behaviors.ts';
import { hasBusybox, images, packLayer } from '../../../oracle/containers/images.ts';
import { nightly } from '../../../support/nightly.ts';
import { reportSkipped } from '../../../support/report-skipped.ts';
import { hasPrograms } from '../../../support/test-images.ts';
import { canRunImages, createPod, ImageCluster } from './image-cluster.ts';

let cluster: ImageCluster;

describe.skipIf(!canRunImages || !hasPrograms('script') || !hasBusybox())('in a Pod', () => {
  describe("with this system's bubblewrap", () => testBehaviors(() => cluster.up()));

  for (const version of ['0.8', '0.12']) {
    const program = `/usr/local/lib/other-bubblewraps/${version}/bwrap`;
    describe(`with bubblewrap ${version}`, nightly, () => {
      if (existsSync(program) && process.getuid?.() === 0) {
        testBehaviors(() => cluster.upWithBubblewrap(program));
        it('the cluster uses that version', async ({ expect }) => {
          const { stdout } = await execa`/proc/${cluster.cluster.pid}/root/usr/bin/bwrap --version`;
          expect(stdout).toContain(`bubblewrap ${version}.`);
        });
        return;
      }
      it('can run here', ({ skip }) => {
        reportSkipped(`bubblewrap ${version} needs root and install-programs.sh --nightly`);
        skip();
      });
    });
  }
});

function testBehaviors(startCluster: () => Promise<unknown>): void {
  beforeAll(async () => {
    cluster = new ImageCluster();
    const archive = join(cluster.root, 'images.tar');
    writeFileSync(archive, await packImages());
    cluster.loadArchive(archive);
    await startCluster();
  });
  afterAll(() => cluster.remove());

  for (const behavior of behaviors) {
    const { title, expected, difference } = behavior;
    it.concurrent(difference ? `only with runc: ${title}` : title, async ({ expect }) => {
      expect(await runBehavior(startPod, behavior)).toBe(difference?.answer ?? expected);
    });
  }
}

async function packImages(): Promise<Buffer> {
  const layers = [await packLayer()];
  const layout = new OciLayout();
  const named = Object.entries(images).map(([name, config]) => [
    `docker.io/library/${name}`,
    layout.addImage({ layers, config }),
  ]);
  return packTar(layout.finish(Object.fromEntries(named)));
}

async function startPod(name: string, spec: PodSpec): Promise<StartedPod> {
  const escapeCommand = (each: Container) => ({ ...each, command: escapeDollars(each.command!) });
  const containers = spec.containers.map(escapeCommand);
  const initContainers = spec.initContainers?.map(escapeCommand) ?? [];
  const pods = '/api/v1/namespaces/default/pods';
  await cluster.api.request(
    'POST',
    pods,
    createPod(name, {}, { ...spec, containers, initContainers }),
  );
  await waitForState(name, 'main', ['running', 'terminated']);
  return {
    waitForExit: () => waitForExit(name, 'main'),
    buildExecCommand: (script, { tty } = { tty: false }) => [
      ...['env', `HOME=${cluster.root}`, cluster.kubectlPath],
      ...['--kubeconfig', cluster.kubectlEnv.KUBECONFIG],
      ...['exec', tty ? '-it' : '-i', name, '-c', 'main', '--', ...sh(script)],
    ],
    async debug(script) {
      const options = [
        '--target=main',
        '--container=debugger',
        '--image=plain:1',
        '--profile=baseline',
      ];
      await cluster.kubectl(['debug', name, ...options, '--', ...escapeDollars(sh(script))]);
      return waitForExit(name, 'debugger');
    },
    async remove() {
      await cluster.api.request('DELETE', `${pods}/${name}?gracePeriodSeconds=1`);
    },
  };
}

/** Kubernetes expands `$(NAME)` in a command, and turns `$$` into `$`. */
function escapeDollars(command: readonly string[]): string[] {
  return command.map((word) => word.replaceAll('$', () => '$$'));
}

async function waitForExit(pod: string, container: string): Promise<Exit> {
  const { terminated } = await waitForState(pod, container, ['terminated']);
  const { exitCode, reason, message = '' } = terminated!;
  if (reason === 'StartError') return { output: message, exitCode, isStartError: true };
  return { output: await cluster.kubectl(['logs', pod, '-c', container]), exitCode };
}

function waitForState(
  pod: string,
  container: string,
  wanted: readonly ('running' | 'terminated')[],
) {
  const check = async () => {
    const { status } = await cluster.getPod(pod);
    const all = [
      ...(status?.containerStatuses ?? []),
      ...(status?.ephemeralContainerStatuses ?? []),
    ];
    const state = all.find(({ name }) => name === container)?.state ?? {};
    if (wanted.some((name) => state[name])) return state;
    throw new Error(`Expected ${container} to be ${wanted.join(' or ')}: ${JSON.stringify(state)}`);
  };
  return vi.waitFor(check, { timeout: timeoutMs, interval: 100 });
}
