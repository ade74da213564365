// The entry point of the process that judges one student's project, bundled as project-judge.js.
// `gradeProject` starts it, and kills it once it has sent a verdict.
import { once } from 'node:events';
import { chownSync, writeFileSync } from 'node:fs';
import {
  type JudgeMessage,
  type JudgeRequest,
  nextSandboxUid,
  type Verdict,
} from '../../../../grader/hosting.ts';
import { Hold, judgeStages } from './judge-stages.ts';
import { loadLocalClusters } from './local-cluster.ts';
import { findPackages } from './packages.ts';
import { buildProjectCommand } from './sandbox-command.ts';
import { SandboxHost } from './sandbox-host.ts';

const [request] = (await once(process, 'message')) as [JudgeRequest];
process.channel!.ref();
send({ verdict: await judge(request).catch(toVerdict) });

async function judge({ files, packagesDir, tempDir, limits }: JudgeRequest): Promise<Verdict> {
  // If the computer runs out of memory, Linux kills us or a sandbox first.
  writeFileSync('/proc/self/oom_score_adj', '1000');
  const uid = nextSandboxUid();
  const holds = new AbortController();
  const onHold = (cause: Hold['cause']) => holds.abort(new Hold(cause));
  const packages = findPackages(packagesDir, uid === null ? undefined : tempDir);
  const command = buildProjectCommand({ packages, packagesDir, diskMiB: limits.diskMiB });
  const host = new SandboxHost({ command, files, outputMiB: limits.outputMiB, onHold });
  const openCluster = await loadLocalClusters(limits.storedMiB, onHold);
  if (uid !== null) becomeUser(uid, tempDir);
  return judgeStages({ host, openCluster, signal: holds.signal, send });
}

/** Root shouldn't parse a student's requests. The course's files may be out of reach after this. */
function becomeUser(uid: number, tempDir: string): void {
  chownSync(tempDir, uid, uid);
  process.setgroups!([]);
  process.setgid!(uid);
  process.setuid!(uid);
}

function toVerdict(error: Error): Verdict {
  if (error instanceof Hold) return { hold: error.cause };
  return { hold: { reason: 'judge-failed', detail: error.message } };
}

function send(message: JudgeMessage): void {
  process.send!(message);
}
