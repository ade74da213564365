import { setTimeout as delay } from 'node:timers/promises';
import type { TransformOptions, TransformResult } from 'esbuild';
import { isAboutTheText, loadEsbuild, proveEsbuild } from '../../bundle/esbuild.ts';
import { Pacer } from '../../sandbox/pacer.ts';
import { childrenNamed, ProcessTree } from '../../sandbox/process-tree.ts';

/** esbuild did not come back with this text: chained or nested so that it takes forever. */
export class NeverEnds extends Error {
  override readonly name = 'NeverEnds';
}

/** A text that is read by then is not looked at any closer. Usual ones take 2 to 50 ms. */
const limitMs = 3000;
/** One that is not read is to blame when the service has worked on for so long. */
const workMs = 1000;
/** How long that may take where the service gets no CPU. */
const mostMs = 60_000;
const lookMs = 100;
const attempts = 3;

/**
 * esbuild's transform, bounded. A hostile text keeps its service busy for ever or brings it down, and that service is shared:
 * it is stopped then, started afresh, and whoever was cut off by that tries again.
 * A machine that stands still, or is busy with other things, makes no text hostile: only the service's own work counts.
 * Throws esbuild's TransformFailure for text that is not TypeScript, NeverEnds for text that is never done,
 * MachineFault where esbuild does not run at all.
 */
export async function stripTypes(
  text: string,
  options: TransformOptions,
): Promise<TransformResult> {
  const { transform, stop } = loadEsbuild();
  for (let attempt = 1; ; attempt++) {
    // An esbuild for another platform throws before there is a promise.
    const outcome = await settleTransform((async () => transform(text, options))());
    if (typeof outcome === 'object' && 'code' in outcome) return outcome;
    if (outcome instanceof Error && isAboutTheText(outcome)) throw outcome;
    await stop();
    if (outcome instanceof Error) await proveEsbuild();
    if (outcome === 'hostile' || attempt === attempts)
      throw new NeverEnds(
        'the file takes too long to parse: its code is nested too deeply or chained too long',
      );
  }
}

type Settled = TransformResult | Error | 'hostile' | 'silent';

async function settleTransform(work: Promise<TransformResult>): Promise<Settled> {
  const over = new AbortController();
  try {
    return await Promise.race([work.catch((error: Error) => error), judgeSilence(over.signal)]);
  } finally {
    over.abort();
  }
}

/** What to think of a text that is still not read; rejects when the signal says that it no longer matters. */
async function judgeSilence(signal: AbortSignal): Promise<'hostile' | 'silent'> {
  await delay(limitMs, undefined, { signal });
  // A process that has loaded esbuild twice has two services, and nothing tells them apart.
  const services = childrenNamed(process.pid, 'esbuild').map((pid) => new ProcessTree(pid));
  const pacer = new Pacer();
  if (services.length === 0) pacer.run();
  try {
    for (let passed = 0, worked = 0; passed < mostMs; passed += lookMs) {
      await delay(lookMs, undefined, { signal });
      const times = services.flatMap((service) => service.look()?.cpuMs ?? []);
      worked += times.length > 0 ? Math.max(...times) : pacer.look();
      if (worked >= workMs) return 'hostile';
    }
    return 'silent';
  } finally {
    pacer.rest();
  }
}
