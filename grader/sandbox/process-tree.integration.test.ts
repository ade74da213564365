import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { ProcessTree } from './process-tree.ts';

/** Spawns a Node process whose own child runs `program`. */
async function spawnParentOf(program: string) {
  const start = `const c = require('child_process').spawn(process.execPath, ['-e', ${JSON.stringify(program)}], {stdio: ['inherit', 'pipe', 'ignore']}); c.stdout.once('data', () => process.stdout.write('up')); c.stdout.on('end', () => process.stdout.write('done'));`;
  const parent = spawn(process.execPath, ['-e', start], {
    stdio: ['pipe', 'pipe', 'ignore'],
    detached: true,
  });
  await once(parent.stdout, 'data');
  return parent;
}

describe.runIf(process.platform === 'linux')('ProcessTree', () => {
  it.each([
    ['listed by the kernel', true],
    ['found by scanning /proc', false],
  ])('counts the CPU time of descendants, %s', async (_, kernelListsChildren) => {
    const work = `process.stdout.write('up'); process.stdin.on('data', () => { const before = process.cpuUsage(); for (let u; (u = process.cpuUsage(before)), u.user + u.system < 3e5;); process.stdout.end('done'); });`;
    const parent = await spawnParentOf(work);
    const tree = new ProcessTree(parent.pid!, kernelListsChildren);
    parent.stdin.write('begin');
    await once(parent.stdout, 'data');
    expect(tree.sample()!.cpuMs).toBeGreaterThan(100);
    process.kill(-parent.pid!, 'SIGKILL');
  });

  it('ignores CPU time used before it was created', async () => {
    const work = `for (let u; (u = process.cpuUsage()), u.user + u.system < 4e5;); process.stdout.write('up'); setInterval(() => {}, 1e6);`;
    const parent = await spawnParentOf(work);
    expect(new ProcessTree(parent.pid!).sample()!.cpuMs).toBeLessThan(100);
    process.kill(-parent.pid!, 'SIGKILL');
  });

  it('is asleep when all its processes are idle', async () => {
    const parent = await spawnParentOf(`process.stdout.write('up'); setInterval(() => {}, 1e6);`);
    const tree = new ProcessTree(parent.pid!);
    await expect.poll(() => tree.sample()?.asleep).toBe(true);
    process.kill(-parent.pid!, 'SIGKILL');
  });

  it('returns null once the processes have exited', async () => {
    const child = spawn(process.execPath, ['-e', '0']);
    const tree = new ProcessTree(child.pid!);
    await once(child, 'exit');
    expect(tree.sample()).toBeNull();
  });
});
