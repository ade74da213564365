import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { ClusterFolder } from '../../../cluster/daemon/cluster-folder.ts';
import { type OpenCluster, openCluster } from '../../../cluster/daemon/open-cluster.ts';
import { formatKubeconfig } from '../../../cluster/servers/certificates/kubeconfig.ts';
import { ClientProgram } from '../../../cluster/servers/http/testing/client-program.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { findClients, newest } from '../../support/clients/find-clients.ts';

const folder = join(import.meta.dirname, '../../../classroom/pipelines/workers');
const read = (name: string) => readFileSync(join(folder, name), 'utf8');
const manifest = read('kubernetes.yaml');
const [secret, job] = parseAllDocuments(manifest).map((each) => each.toJS());
const { worker, database } = parse(read('compose.yaml')).services;
const dockerfile = read('Dockerfile');
/** Returns the arguments of a Dockerfile instruction such as `CMD ["class", "work"]`. */
const argumentsOf = (instruction: string): string[] =>
  JSON.parse(new RegExp(`^${instruction} (.*)$`, 'm').exec(dockerfile)![1]!);

describe('applying kubernetes.yaml to a cluster', async () => {
  const kubectlPath = (await findClients(newest))?.kubectl ?? '';

  const root = mkdtempSync(join(tmpdir(), 'course-workers-'));
  let cluster: OpenCluster;
  let kubectl: ClientProgram;
  beforeAll(async () => {
    const clusterFolder = new ClusterFolder(root);
    const settings = clusterFolder.createSettings(1, 'token');
    const runFolder = join(root, 'run');
    cluster = await openCluster({ folder: clusterFolder, settings, root, own: [], runFolder });
    kubectl = new ClientProgram(
      kubectlPath,
      formatKubeconfig({ ...settings, port: cluster.web.port }),
    );
  });
  afterAll(async () => {
    await cluster.close();
    for (const each of [root, kubectl.home]) rmSync(each, { recursive: true, force: true });
  });

  const apply = (text: string) =>
    kubectl.run(['apply', '--dry-run=server', '--validate=strict', '-f', '-'], text);

  it.runIf(kubectlPath)('passes strict validation', async () => {
    expect(await apply(manifest)).toEqual({
      code: 0,
      out: 'secret/course-database created (server dry run)\njob.batch/course-worker created (server dry run)\n',
      // The manifest is for a real cluster, which implements these fields.
      err: expect.stringMatching(/^Warning: this cluster ignores \S+hostUsers, \S+procMount\n$/),
    });
  });

  it.runIf(kubectlPath).each(['hostUsers', 'procMount', 'appArmorProfile', 'podFailurePolicy'])(
    'fails if %s is misspelled',
    async (field) => {
      const { code, err } = await apply(manifest.replace(`${field}:`, `${field}z:`));
      expect(code).toBe(1);
      expect(err).toContain(`${field}z"`);
    },
  );
});

it('the Job is a work queue', () => {
  expect(job.spec).toMatchObject({ parallelism: expect.any(Number) });
  expect(job.spec).not.toHaveProperty('completions');
});

it('the image installs this package and runs its CLI', () => {
  const { name, bin } = JSON.parse(readFileSync(join(courseRoot, 'package.json'), 'utf8'));
  expect(dockerfile).toContain(`/${name}-*.tgz`);
  expect(Object.keys(bin)).toContain(argumentsOf('ENTRYPOINT').at(-1));
});

it('the workers use only options and environment variables that the CLI supports', () => {
  const help = execFileSync(process.execPath, [builtFile('course.js'), 'class', 'work', '--help'], {
    encoding: 'utf8',
  });
  expect(help).toContain('Usage: course class work');
  const [container] = job.spec.template.spec.containers;
  for (const [group, command, ...options] of [argumentsOf('CMD'), container.args]) {
    expect([group, command]).toEqual(['class', 'work']);
    for (const option of options.filter((each: string) => each.startsWith('--')))
      expect(help).toContain(option);
  }
  for (const variables of [secret.stringData, worker.environment]) {
    for (const variable of Object.keys(variables)) expect(help).toContain(variable);
  }
});

it('compose.yaml refers only to files and services that exist', () => {
  expect(Object.keys(worker.depends_on)).toEqual(['database']);
  expect(database.image).toBe('postgres:15');
  const [, profile] = worker.security_opt
    .map((each: string) => /^seccomp=(.*)/.exec(each))
    .find(Boolean);
  expect(existsSync(join(folder, profile))).toBe(true);
  expect(existsSync(join(folder, worker.build, 'Dockerfile'))).toBe(true);
});
