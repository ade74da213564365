import { setTimeout as delay } from 'node:timers/promises';
import type { TransformOptions, TransformResult } from 'esbuild';
import { isCompileError, loadEsbuild, verifyEsbuild } from '../../bundle/esbuild.ts';
import { CpuEstimator } from '../../sandbox/cpu-estimator.ts';
import { findDescendantsByName, ProcessTree } from '../../sandbox/process-tree.ts';

/** Thrown when source is so deeply nested or chained that esbuild never finishes parsing it. */
export class ParseTimeoutError extends Error {
  override readonly name = 'NeverEnds';
}

/** How long a transform may take before we start monitoring it. A typical one takes 2 to 50 ms. */
const graceMs = 3000;
/**
 * After the grace period, the source is to blame once esbuild has spent this much more CPU time on
 * it.
 */
const maxCpuMs = 1000;
/** The wall-clock limit on monitoring, in case esbuild gets no CPU. */
const maxWaitMs = 60_000;
const pollIntervalMs = 100;
const maxAttempts = 3;

/**
 * Runs esbuild's transform with a time limit. Hostile source can hang or crash the shared esbuild
 * service. In that case the service is restarted, and the other transforms that were interrupted
 * retry. Only the service's own CPU time counts, so a suspended or busy machine doesn't make the
 * source look hostile.
 * Throws esbuild's TransformFailure for invalid TypeScript, ParseTimeoutError if parsing never
 * finishes, and MachineFault if esbuild can't run at all.
 */
export async function stripTypes(
  text: string,
  options: TransformOptions,
): Promise<TransformResult> {
  const { transform, stop } = loadEsbuild();
  for (let attempt = 1; ; attempt++) {
    // An esbuild binary for the wrong platform throws synchronously.
    const outcome = await settleTransform((async () => transform(text, options))());
    if (typeof outcome === 'object' && 'code' in outcome) return outcome;
    if (outcome instanceof Error && isCompileError(outcome)) throw outcome;
    await stop();
    if (outcome instanceof Error) await verifyEsbuild();
    if (outcome === 'hostile' || attempt === maxAttempts)
      throw new ParseTimeoutError(
        'the file takes too long to parse: its code is nested too deeply or chained too long',
      );
  }
}

type TransformOutcome = TransformResult | Error | 'hostile' | 'silent';

async function settleTransform(transform: Promise<TransformResult>): Promise<TransformOutcome> {
  const controller = new AbortController();
  try {
    return await Promise.race([
      transform.catch((error: Error) => error),
      diagnoseHang(controller.signal),
    ]);
  } finally {
    controller.abort();
  }
}

/**
 * Resolves with the reason why a transform still hasn't finished. Rejects when the signal aborts.
 */
async function diagnoseHang(signal: AbortSignal): Promise<'hostile' | 'silent'> {
  await delay(graceMs, undefined, { signal });
  // If the process has loaded esbuild twice, there are two services and we can't tell them apart.
  const services = findDescendantsByName(process.pid, 'esbuild').map((pid) => new ProcessTree(pid));
  const estimator = new CpuEstimator();
  if (services.length === 0) estimator.spin();
  try {
    for (let elapsedMs = 0, cpuMs = 0; elapsedMs < maxWaitMs; elapsedMs += pollIntervalMs) {
      await delay(pollIntervalMs, undefined, { signal });
      const times = services.flatMap((service) => service.sample()?.cpuMs ?? []);
      cpuMs += times.length > 0 ? Math.max(...times) : estimator.sample();
      if (cpuMs >= maxCpuMs) return 'hostile';
    }
    return 'silent';
  } finally {
    estimator.stop();
  }
}
