import type { ProgramIo } from './program-io.ts';
import { readCount } from './read-count.ts';

const configMaps = '/api/v1/namespaces/{namespace}/configmaps';
const dumpBytes = 300_000;
const pollIntervalMs = 1000;
const retryIntervalMs = 50;

type Data = Readonly<Record<string, string>>;

interface Settings {
  readonly maxAttempts: number;
  readonly savesDumps: boolean;
}

/**
 * Imports each new batch from the ConfigMap `inbox`, and records the result in `catalog`. It
 * retries a corrupt batch, and each attempt saves a crash dump for every corrupt line.
 */
export async function runImporter(io: ProgramIo): Promise<never> {
  const maxAttempts = readCount(io, 'MAX_ATTEMPTS', 3);
  const savesDumps = /^(true|yes|on|1)$/i.test(io.env.SAVE_DUMPS ?? '');
  io.log(`Watching the inbox, with MAX_ATTEMPTS=${maxAttempts} and SAVE_DUMPS=${savesDumps}`);
  // Remembered so that a batch isn't imported again while its result can't be recorded.
  let data: Data | undefined;
  for (; ; await io.sleep(pollIntervalMs)) {
    try {
      const { batch = '', lots = '' } = await readData(io, 'inbox');
      if (batch === (await readData(io, 'catalog')).batch) continue;
      if (data?.batch !== batch)
        data = { batch, result: await importBatch(io, batch, lots, { maxAttempts, savesDumps }) };
      await io.callApi('PATCH', `${configMaps}/catalog`, { body: { data } });
      io.log(`Batch ${batch}: ${data.result}`);
    } catch (error) {
      io.log(`Request failed: ${(error as Error).message}`);
      await io.sleep(pollIntervalMs);
    }
  }
}

async function readData(io: ProgramIo, name: string): Promise<Data> {
  return (await io.callApi<{ data?: Data }>('GET', `${configMaps}/${name}`)).data ?? {};
}

async function importBatch(
  io: ProgramIo,
  batch: string,
  lots: string,
  { maxAttempts, savesDumps }: Settings,
): Promise<string> {
  const lines = lots.trim().split('\n');
  const corrupt = lines.flatMap((line, index) => (/^[^,]+,\d+$/.test(line) ? [] : [index + 1]));
  if (corrupt.length === 0) return 'imported';
  for (let attempt = 1; attempt <= maxAttempts; attempt++) {
    for (const line of corrupt) {
      const failure = `Batch ${batch}: attempt ${attempt} failed, line ${line} has no price.`;
      if (!savesDumps) io.log(failure);
      if (!savesDumps || !(await saveDump(io, failure))) break;
    }
    await io.sleep(retryIntervalMs);
  }
  return 'rejected';
}

/** Saves a dump as a new ConfigMap, logs the outcome, and returns whether it worked. */
async function saveDump(io: ProgramIo, error: string): Promise<boolean> {
  const data = { error, heap: '0'.repeat(dumpBytes) };
  const body = { metadata: { generateName: 'dump-', labels: { app: 'importer' } }, data };
  try {
    const dump = await io.callApi<{ metadata: { name: string } }>('POST', configMaps, { body });
    io.log(`${error} Saved the ConfigMap ${dump.metadata.name}.`);
    return true;
  } catch (rejection) {
    io.log(`${error} Couldn't save a dump: ${(rejection as Error).message}`);
    return false;
  }
}
