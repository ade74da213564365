import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, expect, it } from 'vitest';
import { partNames } from '../../cluster/kubernetes/part-names.ts';
import { findClusterParts } from '../../scripts/find-cluster-parts.mjs';

const root = join(import.meta.dirname, '../..');
const copy = mkdtempSync(join(tmpdir(), 'course-component-'));
afterAll(() => rmSync(copy, { recursive: true, force: true }));

/**
 * A controller that creates a ConfigMap for each Service. It also tries to delete the Service,
 * which its role forbids.
 */
const greeterSource = `
import { splitKey } from 'course/kit';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';

export const component = defineController({
  name: 'greeting controller',
  parts: [],
  rank: 35,
  role: controllerRole('greeting-controller', allow(readVerbs, '', 'services'), allow(['create'], '', 'configmaps')),
  summarizers: { configmaps: ({ key }) => ({ subject: key, label: 'create configmaps', one: 'greets {subject}' }) },
  start({ client, queue, informer }) {
    const services = informer('services');
    services.addEventHandler({ onAdd: ({ metadata }) => queue.add('default/' + metadata.name) });
    const sync = (key: string) => {
      const { name } = splitKey(key);
      client.create('configmaps', { metadata: { name } });
      client.delete('services', 'default', name);
      return undefined;
    };
    return { controller: { sync } };
  },
});`;

const scenarioSource = `
${partNames.map((id, i) => `import * as part${i} from './grader/answer-keys/${id}/reference.ts';`).join('\n')}
import { TestCluster } from './cluster/kubernetes/testing/test-cluster.ts';

const parts = { ${partNames.map((id, i) => `'${id}': part${i}`).join(', ')} };
const test = new TestCluster(parts as never);
test.you.create('services', { metadata: { name: 'web' }, spec: { ports: [{ port: 80 }] } });
test.advance(3);
export const narration = test.cluster.narrate(test.cluster.takeWrites()).map(({ sentence }) => sentence);
export const left = test.you.list('services').items.length;`;

it('runs, authorizes and narrates a new component after adding only its directory', async () => {
  const withoutTests = (path: string) => !path.endsWith('.test.ts') && !path.includes('accepted');
  for (const dir of [
    'cluster',
    'exercises',
    'grader/answer-keys',
    'libraries',
    'platform',
    'text',
    'package.json',
  ])
    cpSync(join(root, dir), join(copy, dir), { recursive: true, filter: withoutTests });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  const folder = join(copy, 'cluster', 'kubernetes', 'components', 'greeting');
  mkdirSync(folder);
  writeFileSync(join(folder, 'component.ts'), greeterSource);
  writeFileSync(join(copy, 'life.ts'), scenarioSource);
  findClusterParts(copy);

  const outfile = join(copy, 'life.mjs');
  await build({
    entryPoints: [join(copy, 'life.ts')],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    tsconfigRaw: '{}',
    logLevel: 'silent',
    alias: {
      'course/kit': join(copy, 'libraries/kit/index.ts'),
      '#simulation': join(copy, 'exercises/simulation/index.ts'),
    },
  });
  const { narration, left } = await import(outfile);
  expect(narration).toContain('The greeting controller greets default/web.');
  expect(left).toBe(1);
});
