// The trials must judge the same on the real control plane, and what a learner takes away must run there.
import { spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { runTrials } from '../../../cluster/goals/concierge/run-trials.ts';
import { trials } from '../../../cluster/goals/concierge/trials.ts';
import { courseRoot } from '../../../grader/index.ts';
import { findMissingProgram, KubeApiserver } from '../../oracle/kube-apiserver.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { nightly } from '../../support/nightly.ts';
import { reportSkipped } from '../../support/report-skipped.ts';
import { writeController } from './project.ts';
import { variants } from './variants.ts';

const goalDir = join(courseRoot, 'cluster/goals/concierge');
const missing =
  findMissingProgram() ??
  spawnSync('kube-controller-manager', ['--version']).error?.message ??
  spawnSync('kubectl', ['version', '--client']).error?.message;
if (missing) reportSkipped(`the goal concierge on real Kubernetes: ${missing}`);

describe.runIf(!missing)('concierge on real Kubernetes', nightly, () => {
  let apiserver: KubeApiserver;
  let kubeconfig: string;
  const kubectl = async (...args: string[]) =>
    (
      await execa('kubectl', ['--kubeconfig', kubeconfig, ...args], {
        env: { KUBECACHEDIR: join(dirname(kubeconfig), 'cache') },
      })
    ).stdout;
  const judge = (dir: string, due: typeof trials) =>
    runTrials(due, { kubeconfig, dir, signal: new AbortController().signal });

  beforeAll(async () => {
    apiserver = new KubeApiserver();
    await apiserver.start();
    kubeconfig = apiserver.writeKubeconfig();
    for (const file of ['objects.yaml', 'folder/crd.yaml', 'folder/rbac.yaml'])
      await kubectl('apply', '-f', join(goalDir, file));
    await kubectl('wait', '--for=condition=Established', 'crd/keys.concierge.example');
    // Started earlier, the garbage collector would take half a minute to discover Keys.
    apiserver.startControllers(['garbagecollector', 'namespace']);
  }, 300_000);
  afterAll(() => apiserver.close());

  it('passes the model solution', { timeout: 900_000 }, async () => {
    const { results, failure } = await judge(
      writeController(createTempDir('course-model-')),
      trials,
    );
    expect(failure).toBeUndefined();
    expect(results.map(({ outcome }) => outcome)).toEqual(trials.map(() => 'survived'));
  });

  it.each([
    'owns-the-copy-across-namespaces',
    'removes-every-finalizer',
    'compares-owners-by-name',
    'lends-out-a-dying-original',
    'makes-a-new-code-on-every-retry-of-a-move',
  ])('finds the same mistake in a controller that %s', async (name) => {
    const { trial, edits } = variants.find((variant) => variant.name === name)!;
    const dir = writeController(createTempDir('course-variant-'), edits);
    const { failure } = await judge(
      dir,
      trials.filter(({ id }) => id === trial),
    );
    const feedback = readFileSync(join(import.meta.dirname, 'feedback', `${name}.txt`), 'utf8');
    expect(failure?.text.split('\n')[0]).toBe(feedback.split('\n')[0]);
  });

  it("runs as its README says, and leaves someone else's Secret alone", async () => {
    const dir = writeController(createTempDir('course-model-'));
    copyFileSync(join(goalDir, 'folder/rbac.yaml'), join(dir, 'rbac.yaml'));
    writeFileSync(join(dir, 'kind'), `#!/bin/sh\ncp '${kubeconfig}' "$KUBECONFIG"\n`, {
      mode: 0o755,
    });
    const readme = readFileSync(join(dir, 'README.md'), 'utf8').split('## Run it on a real')[1]!;
    const script = [...readme.matchAll(/```sh\n(.*?)```/gs)].map(([, code]) => code).join('');
    const env = { PATH: dir + delimiter + process.env.PATH, TMPDIR: dir, KUBECACHEDIR: dir };
    const shell = execa('sh', ['-ec', `${script}wait`], {
      cwd: dir,
      env,
      detached: true,
      reject: false,
    });
    onTestFinished(() => void process.kill(-shell.pid!, 'SIGKILL'));
    const pollCode = (namespace: string) =>
      expect.poll(
        () =>
          kubectl(
            '-n',
            namespace,
            'get',
            'secret',
            'door',
            '--ignore-not-found',
            '-o=jsonpath={.data.code}',
          ),
        { timeout: 60_000, interval: 250 },
      );
    await pollCode('default').not.toBe('');

    await kubectl('-n', 'ada', 'create', 'secret', 'generic', 'door', '--from-literal=code=mine');
    await kubectl(
      '-n',
      'concierge',
      'patch',
      'key',
      'door',
      '--type=merge',
      '-p',
      '{"spec":{"holder":"ada"}}',
    );
    await pollCode('default').toBe('');
    await kubectl('-n', 'concierge', 'delete', 'key', 'door');
    await pollCode('concierge').toBe('');
    await pollCode('ada').toBe(btoa('mine'));
  });
});
