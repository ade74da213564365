import { text } from 'node:stream/consumers';
import type { Probe } from 'course/kit';
import type { RunningCommand } from '../pod/pod-process.ts';
import { createDialer, type Dialer, type ProbeTarget } from './dialer.ts';
import { probeGrpc } from './probe-grpc.ts';
import { followRedirects, probeHttp } from './probe-http.ts';

/**
 * Runs a probe against a container. Rejects with the kubelet's message if it fails or times out.
 * A success may come with a warning.
 */
export async function runProbe(target: ProbeTarget, probe: Probe): Promise<string | undefined> {
  const timeoutMs = (probe.timeoutSeconds ?? 1) * 1000;
  const { exec, grpc, httpGet, tcpSocket } = probe;
  if (httpGet) return probeHttp(target, httpGet, timeoutMs);
  if (exec) await probeExec(target, exec.command ?? [], timeoutMs);
  else if (tcpSocket)
    await probeTcp(createDialer(target, tcpSocket.port, tcpSocket.host), timeoutMs);
  else if (grpc) await probeGrpc(grpc.service ?? '', createDialer(target, grpc.port), timeoutMs);
  else throw new Error("the probe doesn't specify what to check");
  return undefined;
}

/**
 * Runs a lifecycle hook. Unlike a probe, it succeeds with any HTTP status, and can't use `tcpSocket`.
 * Upstream: kubernetes v1.34, pkg/kubelet/lifecycle/handlers.go.
 */
export async function runHook(target: ProbeTarget, hook: Probe): Promise<undefined> {
  const timeoutMs = (hook.timeoutSeconds ?? 1) * 1000;
  if (hook.exec) await probeExec(target, hook.exec.command ?? [], timeoutMs);
  else if (hook.httpGet)
    await followRedirects(target, hook.httpGet, AbortSignal.timeout(timeoutMs));
  else throw new Error('invalid handler: a hook needs exec, httpGet or sleep');
}

async function probeTcp({ address, dial }: Dialer, timeoutMs: number): Promise<void> {
  const connection = await withTimeout(timeoutMs, dial(), `dial tcp ${address}: i/o timeout`);
  connection.destroy();
}

/**
 * Runs an exec probe. The error message is the command's output.
 * Upstream: kubernetes pkg/probe/exec/exec.go.
 */
async function probeExec(
  { pod, run }: ProbeTarget,
  command: string[],
  timeoutMs: number,
): Promise<void> {
  const running = await pod.run(run.describeCommand(command));
  const timeoutMessage = `command "${command.join(' ')}" timed out`;
  try {
    const [exitCode, output] = await withTimeout(timeoutMs, collectResult(running), timeoutMessage);
    if (exitCode !== 0) throw new Error(output);
  } finally {
    running.signal('SIGKILL');
  }
}

async function collectResult({
  exitCode,
  stdout,
  stderr,
}: RunningCommand): Promise<[number, string]> {
  const [code, out, err] = await Promise.all([exitCode, text(stdout), text(stderr!)]);
  return [code, `${out}${err}`.slice(0, 10_240)];
}

async function withTimeout<T>(ms: number, work: Promise<T>, timeoutMessage: string): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(timeoutMessage)), ms);
  });
  return Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}
