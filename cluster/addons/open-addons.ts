import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Addon, AddonContext, RunningAddon } from './addon.ts';

/** An add-on's name and usage example, for display. */
export interface AddonView {
  readonly name: string;
  readonly use: string;
  readonly httpsPort?: number | undefined;
}

/** The add-ons that opened successfully. */
export interface RunningAddons {
  readonly views: readonly AddonView[];
  /** Why the others failed to open. */
  readonly remarks: readonly string[];
  close(): Promise<void>;
}

/**
 * Opens the add-ons. Failures are reported rather than thrown, because a cluster works without
 * them.
 */
export async function openAddons(
  addons: readonly Addon[],
  { folder, ...context }: AddonContext,
): Promise<RunningAddons> {
  const [running, views, remarks]: [RunningAddon[], AddonView[], string[]] = [[], [], []];
  for (const addon of addons) {
    try {
      const addonFolder = join(folder, addon.id);
      mkdirSync(addonFolder, { recursive: true, mode: 0o700 });
      const opened = await addon.open({ ...context, folder: addonFolder });
      running.push(opened);
      views.push({ name: addon.name, use: opened.use, httpsPort: opened.httpsPort });
    } catch (error) {
      remarks.push(`${addon.name} is unavailable. ${(error as Error).message}`);
    }
  }
  return {
    views,
    remarks,
    async close() {
      for (const runningAddon of running) await runningAddon.close();
    },
  };
}
