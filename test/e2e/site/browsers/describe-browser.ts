import { describe, inject } from 'vitest';
import { nightlyUnless } from '../../../support/nightly.ts';
import { type BrowserType, findBrowserBinary } from './browser.ts';
import { chromium } from './chromium.ts';
import { firefox } from './firefox.ts';
import { webkit } from './webkit.ts';

const browsers = { chromium, firefox, webkit };

declare module 'vitest' {
  interface ProvidedContext {
    /** The browser that this Vitest project tests the site in. */
    browser: keyof typeof browsers;
  }
}

/** Declares a suite for the current project's browser. Firefox and WebKit only run nightly. */
export function describeBrowser(declare: (kind: BrowserType, binary: string) => void): void {
  const kind = browsers[inject('browser')];
  const binary = findBrowserBinary(kind);
  describe.runIf(binary)(`in ${kind.name}`, nightlyUnless(kind === chromium), () =>
    declare(kind, binary!),
  );
}
