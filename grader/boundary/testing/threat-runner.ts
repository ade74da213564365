// A script that grades each threat's workspace in turn and prints one JSON record per line. It's a
// separate process so that it can run as any user.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../course-root.ts';
import { Grader } from '../../engine/grader.ts';
import type { SandboxPolicy } from '../../sandbox/sandbox-pool.ts';
import type { Threat } from './threat.ts';

const [, , jobFile, sandboxPolicy, timeLimitMs] = process.argv;
const threats = JSON.parse(readFileSync(jobFile!, 'utf8')) as Threat[];
const exercise = { ...readCatalog(courseRoot)[0]!, timeLimitMs: Number(timeLimitMs) };
const grader = Grader.open(sandboxPolicy as SandboxPolicy);

for (const threat of threats) {
  const root = createWorkspace(threat);
  // Other tests keep the machine busy, and that must not affect a verdict.
  const record = await grader.grade({ exercise, root, wallClockFactor: 100 });
  console.log(JSON.stringify({ name: threat.name, record, rss: process.memoryUsage.rss() }));
  rmSync(root, { recursive: true });
}
await grader.close();

function createWorkspace({ files, links }: Threat): string {
  const root = mkdtempSync(join(courseRoot, 'workspaces', 'w-'));
  const preparePath = (file: string) => {
    const path = join(root, file);
    mkdirSync(dirname(path), { recursive: true });
    return path;
  };
  for (const [file, text] of Object.entries(files)) writeFileSync(preparePath(file), text);
  for (const [link, target] of Object.entries(links)) symlinkSync(target, preparePath(link));
  return root;
}
