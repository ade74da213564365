// Runs the real kube-apiserver and kube-controller-manager against an etcd built from accepted
// solutions.
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import type { ClusterView } from '../../../cluster/index.ts';
import { TiedProcess } from '../../../cluster/real-apiserver/tied-process.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/index.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';
import { findKubernetesBinary } from '../../support/find-kubernetes-binary.ts';
import { nightly } from '../../support/nightly.ts';

const kubectlPath = (await findClients(newest))?.kubectl ?? '';
const managerPath = findKubernetesBinary(
  'kube-controller-manager',
  'the real apiserver on accepted solutions',
);
const parts = readCatalog(courseRoot).filter(({ component }) => component === 'etcd');
const pollOptions = { timeout: 120_000, interval: 1000 };

describe.skipIf(!kubectlPath || !managerPath)(
  'the real apiserver on accepted solutions',
  nightly,
  () => {
    let folder: string;
    let command: ChildProcess;
    let controllers: TiedProcess | undefined;
    let output = '';
    const clusterPath = (name: string) => join(folder, 'my-cluster', '.course', 'cluster', name);
    const up = () => course(folder, ['cluster', 'up', '--with', ...parts.map(({ id }) => id)]);

    function kubectl(commandLine: string): string {
      const flags = [
        `--kubeconfig=${clusterPath('real.kubeconfig')}`,
        `--cache-dir=${folder}/cache`,
      ];
      const args = [...flags, '--request-timeout=20s', ...commandLine.split(' ')];
      const { stdout, stderr } = spawnSync(kubectlPath, args, { encoding: 'utf8', env: {} });
      return stdout + stderr;
    }

    /**
     * Sends an unauthenticated request. Returns the HTTP status, or the error code if the connection
     * fails.
     */
    function requestAnonymously(): Promise<unknown> {
      const ca = readFileSync(clusterPath('real-apiserver/ca.crt'));
      return new Promise((resolve) =>
        get(`${/https:[/\d.]+:\d+/.exec(output)![0]}/version`, { ca, agent: false }, (response) =>
          resolve(response.resume().statusCode),
        ).on('error', (error: NodeJS.ErrnoException) => resolve(error.code)),
      );
    }

    /**
     * Rolls out an image. There's no kubelet to make Pods ready, so the Deployment must not wait for
     * readiness.
     */
    async function rollOut(image: string): Promise<void> {
      await expect
        .poll(() => kubectl(`set image deployment/web web=${image}`), pollOptions)
        .toContain('updated');
      await expect
        .poll(
          () => kubectl('get pods -o jsonpath={.items[*].spec.containers[0].image}'),
          pollOptions,
        )
        .toBe([image, image, image].join(' '));
    }

    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'course-real-'));
      course(folder, ['init']);
      for (const { id, file } of parts) {
        const accepted = join(courseRoot, 'grader', 'answer-keys', id, 'accepted');
        const last = readdirSync(accepted).sort().at(-1)!;
        copyFileSync(join(accepted, last), join(folder, 'my-cluster', file));
      }
      expect(up().code).toBe(0);
      const args = [builtFile('course.js'), 'cluster', 'real-apiserver'];
      command = spawn(process.execPath, args, { cwd: join(folder, 'my-cluster') });
      for (const stream of [command.stdout!, command.stderr!])
        stream.on('data', (chunk: Buffer) => {
          output += chunk;
        });
      await vi.waitFor(() => expect(output).toContain('is ready'), pollOptions);
    });
    afterAll(async () => {
      command?.kill();
      await controllers?.stop();
      course(folder, ['cluster', 'down', '--delete']);
      rmSync(folder, { recursive: true, force: true });
    });

    it('rejects anonymous requests and a second start', async () => {
      expect(await requestAnonymously()).toBe(401);
      const second = course(folder, ['cluster', 'real-apiserver']);
      expect(second).toMatchObject({ code: 2, err: expect.stringContaining('is already running') });
    });

    it('serves from its cache at a revision created by a write to another resource', () => {
      const revision = kubectl('create configmap a -o jsonpath={.metadata.resourceVersion}');
      const url = `/api/v1/secrets?resourceVersion=${revision}&resourceVersionMatch=NotOlderThan`;
      expect(kubectl(`get --raw ${url}`)).toContain('"kind":"SecretList"');
    });

    it('completes a rollout before and after a cluster restart', async () => {
      const flags = [
        '--secure-port=0',
        '--leader-elect=false',
        `--kubeconfig=${clusterPath('real.kubeconfig')}`,
      ];
      const controllersFlag = '--controllers=deployment,replicaset,serviceaccount';
      controllers = new TiedProcess(
        managerPath!,
        [...flags, controllersFlag],
        join(folder, 'controllers.log'),
      );
      kubectl('create deployment web --image=web:1 --replicas=3');
      kubectl(
        'patch deployment web -p {"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":3}}}}',
      );
      await rollOut('web:2');
      expect(course(folder, ['cluster', 'down']).code).toBe(0);
      expect(up().code).toBe(0);
      await rollOut('web:3');
    });

    it('used the accepted solutions throughout and logged no cache errors', () => {
      const { out } = course(folder, ['cluster', 'status', '--json']);
      const allParts: ClusterView['parts'] = JSON.parse(out).parts;
      const learnerParts = allParts.filter((part) => part.own).map(({ exercise }) => exercise);
      expect(learnerParts.sort()).toEqual(parts.map(({ id }) => id).sort());
      expect(readFileSync(clusterPath('real-apiserver/log'), 'utf8')).not.toContain(
        'Too large resource',
      );
    });

    it('exits with its parent command, even if the command is killed', async () => {
      command.kill('SIGKILL');
      await once(command, 'exit');
      await expect.poll(requestAnonymously, pollOptions).toBe('ECONNREFUSED');
    });
  },
);
