import { Worker } from 'node:worker_threads';
import { parseQuantity } from 'course/kit';
import { parseFlags } from './web/agnhost-ports.ts';

/**
 * Memory is allocated in small steps, so that exceeding a limit is noticed before the host suffers.
 */
const [stepBytes, stepMs] = [8 * 1024 * 1024, 20];

const held: Buffer[] = [];

/**
 * Consumes CPU and memory, for tutorials about limits. Accepts the flags of `polinux/stress` and
 * `vish/stress`.
 */
export function runStress(args: readonly string[]): void {
  process.once('SIGTERM', () => process.exit(0));
  const flags = parseFlags(args);
  const processors = Number(flags.cpu ?? flags.c ?? flags.cpus ?? 0);
  const bytes = parseBytes(flags['vm-bytes'] ?? flags['mem-total'] ?? '0');
  console.log(`stress: info: ${processors} cpu, ${bytes * Number(flags.vm ?? 1)} bytes`);
  for (let i = 0; i < processors; i++) new Worker('for (;;) {}', { eval: true });
  allocateMemory(bytes * Number(flags.vm ?? 1));
  const seconds = Number.parseFloat(flags.timeout ?? flags.t ?? '0');
  if (seconds > 0) setTimeout(() => process.exit(0), seconds * 1000);
  setInterval(() => {}, 2 ** 30);
}

/** Parses a quantity such as `150M` or `1Gi`. */
function parseBytes(text: string): number {
  return Number(parseQuantity(text).nano) / 1e9;
}

function allocateMemory(bytes: number): void {
  if (bytes <= 0) return;
  // Fill the buffer, because untouched memory doesn't count as used.
  held.push(Buffer.alloc(Math.min(bytes, stepBytes), 1));
  setTimeout(() => allocateMemory(bytes - stepBytes), stepMs);
}
