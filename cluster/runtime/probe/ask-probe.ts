import { text } from 'node:stream/consumers';
import type { Probe } from 'course/kit';
import type { RunningCommand } from '../pod/pod-process.ts';
import { askHealth } from './ask-health.ts';
import { type Asked, type Dialer, dialer } from './dialer.ts';
import { requestPage } from './request-page.ts';

/** Asks a container; rejects with what a kubelet would say when the answer is no, or comes too late. */
export async function askProbe(asked: Asked, probe: Probe): Promise<void> {
  const timeoutMs = (probe.timeoutSeconds ?? 1) * 1000;
  const { exec, grpc, httpGet, tcpSocket } = probe;
  if (exec) return askCommand(asked, exec.command ?? [], timeoutMs);
  if (httpGet) return requestPage(httpGet, dialer(asked, httpGet.port, httpGet.host), timeoutMs);
  if (tcpSocket) return askSocket(dialer(asked, tcpSocket.port, tcpSocket.host), timeoutMs);
  if (grpc) return askHealth(grpc.service ?? '', dialer(asked, grpc.port), timeoutMs);
  throw new Error("the probe doesn't specify what to check");
}

async function askSocket({ address, dial }: Dialer, timeoutMs: number): Promise<void> {
  const connection = await within(timeoutMs, dial(), `dial tcp ${address}: i/o timeout`);
  connection.destroy();
}

/** Upstream: kubernetes pkg/probe/exec/exec.go: a failure says what the command printed. */
async function askCommand(
  { pod, run }: Asked,
  command: string[],
  timeoutMs: number,
): Promise<void> {
  const running = await pod.run({ ...run.command!, command, terminal: false });
  running.stdin.end();
  const late = `command "${command.join(' ')}" timed out`;
  try {
    const [exitCode, printed] = await within(timeoutMs, resultOf(running), late);
    if (exitCode !== 0) throw new Error(printed);
  } finally {
    running.signal('SIGKILL');
  }
}

async function resultOf({ exitCode, stdout, stderr }: RunningCommand): Promise<[number, string]> {
  const [code, out, err] = await Promise.all([exitCode, text(stdout), text(stderr!)]);
  return [code, `${out}${err}`.slice(0, 10_240)];
}

async function within<T>(ms: number, work: Promise<T>, late: string): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(late)), ms);
  });
  return Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}
