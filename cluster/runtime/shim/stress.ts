import { Worker } from 'node:worker_threads';
import { parseQuantity } from 'course/kit';
import { readFlags } from './web/agnhost-ports.ts';

/** So much more memory it takes at a time, and so often, so that a limit is noticed before this computer suffers. */
const [stepBytes, stepMs] = [8 * 1024 * 1024, 20];

const held: Buffer[] = [];

/** Uses processors and memory, for tutorials about limits. Knows the flags of `polinux/stress` and of `vish/stress`. */
export function runStress(words: readonly string[]): void {
  process.once('SIGTERM', () => process.exit(0));
  const flags = readFlags(words);
  const processors = Number(flags.cpu ?? flags.c ?? flags.cpus ?? 0);
  const bytes = readBytes(flags['vm-bytes'] ?? flags['mem-total'] ?? '0');
  console.log(`stress: info: ${processors} cpu, ${bytes * Number(flags.vm ?? 1)} bytes`);
  for (let each = 0; each < processors; each++) new Worker('for (;;) {}', { eval: true });
  takeMemory(bytes * Number(flags.vm ?? 1));
  const seconds = Number.parseFloat(flags.timeout ?? flags.t ?? '0');
  if (seconds > 0) setTimeout(() => process.exit(0), seconds * 1000);
  setInterval(() => {}, 2 ** 30);
}

/** `150M`, `1Gi`. */
function readBytes(text: string): number {
  return Number(parseQuantity(text).nano) / 1e9;
}

function takeMemory(bytes: number): void {
  if (bytes <= 0) return;
  // Filled, because memory that nobody has written into costs nothing.
  held.push(Buffer.alloc(Math.min(bytes, stepBytes), 1));
  setTimeout(() => takeMemory(bytes - stepBytes), stepMs);
}
