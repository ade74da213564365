import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';
import { shareGrader } from '../testing/share-grader.ts';

shareGrader();

let folder: string;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'course-leading-'));
  await run('init');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const run = async (...args: string[]) => (await runCourseInProcess(folder, args)).out;

function edit(id: string, find: string, replace: string) {
  const path = join(folder, 'my-cluster', `${id}.ts`);
  const text = readFileSync(path, 'utf8');
  expect(text).toContain(find);
  writeFileSync(path, text.replace(find, replace));
}

it('points the verdict, hint, trace and scene at a helper that breaks an earlier step', async () => {
  const id = 'scheduler/node-resources-fit';
  edit(
    id,
    "throw new NotImplemented('step 1: insufficientResources');",
    `const [used, capacity] = [nodeInfo.pods.length, capacityOf(nodeInfo).pods ?? 0];
  return [{ resource: 'pods', reason: 'Too many pods', requested: 1, used, capacity }, ...rows]
    .filter((row) => row.requested > 0 && row.requested > row.capacity - row.used);`,
  );
  const passed = await run('grade', id);
  expect(passed).toMatch(/✓ Step 1 of 4 passes.*Next: step 2/s);
  expect(passed).not.toContain('✗');
  expect(await run('grade', id, '--unfold')).toContain('✗ What a Pod requests');

  edit(
    id,
    'return first ? toAmounts(requestsOf(first, ifMissing)) : {};',
    `const sum = {};
  for (const container of pod.spec!.containers) add(sum, requestsOf(container, ifMissing));
  return toAmounts(sum);`,
  );
  expect(await run('grade', id)).toMatch(
    / 0 of 100 points.*Step 2 of 4.*Step 1 uses this code.*✗ What a Pod requests.*podRequest\(/s,
  );
  expect(await run('hint', id)).toMatch(/^What a Pod requests, hint 1/);
  expect(await run('trace', id)).toContain('“What a Pod requests >');
  expect(await run('scene', id)).toMatch(/Start\s+with\s+step\s+2/);
});

it('presents a step in the same function as a task until the next edit', async () => {
  const id = 'start/warm-up';
  edit(id, 'return nodes[0]', 'return nodes.toSorted((a, b) => a.pods - b.pods)[0]');
  for (const output of [await run('grade', id), await run('grade', id)])
    expect(output).toMatch(/^[^✗]*Next: step 2[^✗]*$/);
  edit(id, 'return nodes.', "return nodes.filter((node) => 'ready' in node).");
  expect(await run('grade', id)).toMatch(/✓ Step 1 passes.*Step 2 of 3.*✗/s);
});
