import type { Container, Pod, PodSpec } from 'course/kit';
import { execa } from 'execa';
import { expect, vi } from 'vitest';
import { course } from '../../../../bin/testing/course-process.ts';
import { ClusterFolder } from '../../../../cluster/daemon/cluster-folder.ts';
import { explainWhyImagesCannotRun } from '../../../../cluster/runtime/image-store/requirements.ts';
import { readCatalog } from '../../../../exercises/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { courseContents, createWorkspace } from '../../../../learner/index.ts';
import { findClients, newest } from '../../../support/clients/find-clients.ts';
import { LiveWorkspace } from '../../../support/live-workspace.ts';
import { reportSkipped } from '../../../support/report-skipped.ts';
import { getArchive } from '../../../support/test-images.ts';

export const imageStoreExercise = readCatalog(courseRoot).find(
  ({ id }) => id === 'kubelet/image-store',
)!;

const missing = explainWhyImagesCannotRun();
if (missing) reportSkipped(missing.message);
const clients = missing ? undefined : await findClients(newest);

/** False, after reporting why, if this machine lacks kubectl or can't run loaded images. */
export const canRunImages = clients !== undefined;

/** A live cluster that's used as a learner would: with `course cluster load` and kubectl. */
export class ImageCluster extends LiveWorkspace {
  readonly kubectlPath = clients!.kubectl;
  readonly kubectlEnv = { HOME: this.root, KUBECONFIG: new ClusterFolder(this.root).kubeconfig };

  constructor() {
    super();
    createWorkspace(this.root, courseContents([imageStoreExercise]));
  }

  /** Loads one of the test images, and returns the command's output. */
  load(image: string, ...options: string[]): string {
    return this.#runLoad([getArchive(image), ...options]);
  }

  loadArchive(path: string): string {
    return this.#runLoad([path]);
  }

  removeImage(name: string): string {
    return this.#runLoad(['--remove', name]);
  }

  /** Returns stdout, and rejects if kubectl fails. */
  async kubectl(args: readonly string[], input = ''): Promise<string> {
    return (await execa(this.kubectlPath, args, { env: this.kubectlEnv, input })).stdout;
  }

  async apply(...items: readonly object[]): Promise<void> {
    const list = { apiVersion: 'v1', kind: 'List', items };
    await this.kubectl(['apply', '-f', '-'], JSON.stringify(list));
  }

  /** Runs a shell script in a Pod. */
  exec(pod: string, script: string): Promise<string> {
    return this.kubectl(['exec', pod, '--', 'sh', '-c', script]);
  }

  logs(pod: string): Promise<string> {
    return this.kubectl(['logs', pod]);
  }

  getPod(name: string, namespace = 'default'): Promise<Pod> {
    return this.api.request('GET', `/api/v1/namespaces/${namespace}/pods/${name}`);
  }

  /** Returns `Ready`, or else why the Pod's first container isn't. */
  async getState(name: string, namespace?: string): Promise<string | undefined> {
    const { status } = await this.getPod(name, namespace);
    const { ready, state } = status?.containerStatuses?.[0] ?? {};
    if (ready) return 'Ready';
    return state?.running ? 'Running' : (state?.waiting ?? state?.terminated)?.reason;
  }

  /** Unlike `expect.poll`, this also works in a hook. */
  async waitFor(state: string, ...pods: string[]): Promise<void> {
    for (const pod of pods) {
      const check = async () => expect(await this.getState(pod), pod).toBe(state);
      await vi.waitFor(check, { timeout: 90_000 });
    }
  }

  #runLoad(args: readonly string[]): string {
    const { code, out, err } = course(this.root, ['cluster', 'load', ...args]);
    expect(code, err).toBe(0);
    return out;
  }
}

/** Describes a Pod with one container, which by default runs `shop:1`. */
export function createPod(
  name: string,
  container: Partial<Container> = {},
  spec: Partial<PodSpec> = {},
) {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: name } },
    spec: { containers: [{ name: 'app', image: 'shop:1', ...container }], ...spec },
  };
}

/** Describes a Service for the Pod with the same name. */
export function createService(name: string, port: number, protocols = ['TCP']) {
  const ports = protocols.map((protocol) => ({ name: protocol.toLowerCase(), port, protocol }));
  const spec = { selector: { app: name }, ports };
  return { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec };
}

export function createClaim(name: string) {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name }, spec };
}
