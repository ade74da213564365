/// <reference lib="dom" />
// URL helpers for page scripts. Workers don't need them, because they live next to the other assets
// and refer to them by name.
import { localizeAddress } from './addresses.ts';

/** Returns the absolute URL for a path relative to the site root. */
export function siteUrl(address: string): string {
  const root = new URL(document.documentElement.dataset.root!, location.href);
  return new URL(address, root).href;
}

/** Returns the absolute URL of a page in the current language. */
export function pageUrl(address: string): string {
  return siteUrl(localizeAddress(address, document.documentElement.lang));
}

/**
 * Returns the absolute URL of a script, worker or data file from this page's version of the site.
 */
export function assetUrl(name: string): string {
  return siteUrl(`${document.documentElement.dataset.assets}/${name}`);
}
