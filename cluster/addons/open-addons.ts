import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Addon, AddonSurroundings, OpenAddon } from './addon.ts';

/** How people use an add-on. */
export interface AddonView {
  readonly name: string;
  readonly use: string;
  readonly httpsPort?: number | undefined;
}

/** Add-ons that work. */
export interface OpenAddons {
  readonly views: readonly AddonView[];
  /** Why others do not. */
  readonly remarks: readonly string[];
  close(): Promise<void>;
}

/** Opens all of them. A cluster works without those that cannot be opened. */
export async function openAddons(
  addons: readonly Addon[],
  { folder, ...given }: AddonSurroundings,
): Promise<OpenAddons> {
  const [open, views, remarks]: [OpenAddon[], AddonView[], string[]] = [[], [], []];
  for (const addon of addons)
    try {
      const own = join(folder, addon.id);
      mkdirSync(own, { recursive: true, mode: 0o700 });
      const opened = await addon.open({ ...given, folder: own });
      open.push(opened);
      views.push({ name: addon.name, use: opened.use, httpsPort: opened.httpsPort });
    } catch (error) {
      remarks.push(`${addon.name} is unavailable. ${(error as Error).message}`);
    }
  return {
    views,
    remarks,
    async close() {
      for (const each of open) await each.close();
    },
  };
}
