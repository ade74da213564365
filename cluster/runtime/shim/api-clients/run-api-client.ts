import { runBot } from './bot.ts';
import { runClerk } from './clerk.ts';
import { runCrowd } from './crowd.ts';
import { runImporter } from './importer.ts';
import { processIo } from './program-io.ts';
import { runSurveyor } from './surveyor.ts';

const programs = {
  bot: runBot,
  clerk: runClerk,
  crowd: runCrowd,
  importer: runImporter,
  surveyor: runSurveyor,
};

/** Runs one of the programs as its container's main process. */
export function runApiClient(name: keyof typeof programs): Promise<never> {
  process.once('SIGTERM', () => process.exit(0));
  return programs[name](processIo);
}
