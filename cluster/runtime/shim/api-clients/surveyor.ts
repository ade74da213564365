import type { ProgramIo } from './program-io.ts';
import { readCount } from './read-count.ts';

// However fast the apiserver responds, these limit how many requests a worker sends.
const minIntervalMs = 5000;
const surveyMinutes = 30;

/**
 * A monitoring agent that polls instead of watching. Each of its workers lists all ConfigMaps in
 * the namespace over and over, until the survey ends.
 */
export async function runSurveyor(io: ProgramIo): Promise<never> {
  const workers = readCount(io, 'WORKERS', 1);
  io.log(`Starting a ${surveyMinutes}-minute survey with WORKERS=${workers}`);
  const endsAt = io.now() + surveyMinutes * 60_000;
  const work = async (_: unknown, index: number) => {
    await io.sleep((index * minIntervalMs) / workers);
    while (io.now() < endsAt)
      await Promise.all([
        listOnce(io, `Worker ${index + 1} of ${workers}`),
        io.sleep(minIntervalMs),
      ]);
  };
  await Promise.all(Array.from({ length: workers }, work));
  io.log('The survey is finished.');
  // Exiting would restart the container, and with it the survey.
  for (;;) await io.sleep(2 ** 30);
}

async function listOnce(io: ProgramIo, worker: string): Promise<void> {
  const startedAt = io.now();
  try {
    const path = '/api/v1/namespaces/{namespace}/configmaps';
    const { items } = await io.callApi<{ items: unknown[] }>('GET', path);
    const seconds = ((io.now() - startedAt) / 1000).toFixed(1);
    io.log(`${worker} listed ${items.length} ConfigMaps in ${seconds}s`);
  } catch (error) {
    io.log(`${worker} failed: ${(error as Error).message}`);
  }
}
