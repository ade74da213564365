import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { OperatorDependencies } from '#exercise/controllers/operator';
import { type Attempt, OperatorProcess, WebsiteCluster } from '#small-cluster';
import { bundleSource } from '../../grader/bundle/bundle-source.ts';
import { loadTrusted } from '../../grader/simulation/load-simulation.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';

it('lets a file outside the course import every name that a release exported', async () => {
  const dir = createTempDir('released-imports-');
  const source = join(dir, 'custom.ts');
  copyFileSync(join(import.meta.dirname, 'testing/released-imports.ts'), source);

  const { code } = await bundleSource(source, ['course/kit']);
  const imported = loadTrusted(code, 'custom.js');

  expect(Object.keys(imported).filter((name) => imported[name] === undefined)).toEqual([]);
  expect(imported.SmallKubelet).toBeTypeOf('function');
});

it("keeps the older names of an operator process's members", () => {
  const configMap = { metadata: { namespace: 'default', name: 'page' } };
  class Operator {
    readonly sync: () => undefined;
    constructor({ client }: OperatorDependencies) {
      this.sync = () => void client.create('configmaps', configMap);
    }
  }
  const cluster = new WebsiteCluster();
  const attempts: Attempt[] = [];
  const running = new OperatorProcess(Operator, cluster, {
    plan: () => 'refused',
    note: (attempt) => attempts.push(attempt),
  });

  expect(running.operator.sync).toThrow('no response');
  expect(attempts).toMatchObject([{ mishap: 'refused', refusal: { code: 504 } }]);

  cluster.server.create('configmaps', configMap);
  running.hear(new Set());
  expect(running.caches.configmaps.list()).toHaveLength(1);
});
