import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { vi } from 'vitest';
import { pageBundle } from '../../../web/bundles.ts';
import type { Browser, BrowserType } from './browsers/browser.ts';
import { SiteServer } from './site-server.ts';

/** A browser tab that has the site's grader and simulator, without the UI. */
export interface Probe {
  /** Calls a function of web/grading/testing/probe.ts in the tab. */
  call(name: 'grade' | 'play' | 'watch', ...args: unknown[]): Promise<unknown>;
  close(): Promise<void>;
}

/** Serves a built site with the probe in place of the workbench, and opens it in a new browser. */
export async function openProbe(site: string, kind: BrowserType, binary: string): Promise<Probe> {
  const script = await bundleProbe();
  const host = await SiteServer.start(site);
  host.replacements.set('workbench.js', script);
  const folder = mkdtempSync(join(tmpdir(), 'course-probe-'));
  let browser: Browser | undefined;
  const close = async () => {
    await browser?.close();
    host.close();
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    browser = await kind.start(binary, { folder, proxyPort: host.port });
    const tab = await browser.openTab();
    await tab.goTo(`${host.urlOf('probe')}workbench.html`);
    await vi.waitUntil(() => tab.evaluate("'probe' in globalThis"), { timeout: 30_000 });
    return {
      call: (name, ...args) => tab.evaluate(`probe.${name}(...${JSON.stringify(args)})`),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

async function bundleProbe(): Promise<string> {
  const options = pageBundle('probe', 'web/grading/testing/main.ts');
  const { outputFiles } = await build({ ...options, write: false });
  return outputFiles[0]!.text;
}
