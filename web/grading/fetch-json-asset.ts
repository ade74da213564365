import { assetUrl } from '../frame/site-url.ts';

const cache = new Map<string, unknown>();

/**
 * Fetches and caches one of the site's JSON assets. Rejects with an error worded for the learner.
 */
export async function fetchJsonAsset<T>(path: string): Promise<T> {
  if (!cache.has(path)) {
    const response = await fetch(assetUrl(path)).catch(() => undefined);
    if (!response?.ok) throw new Error(formatLoadError(path));
    cache.set(path, await response.json());
  }
  return cache.get(path) as T;
}

export function formatLoadError(path: string): string {
  return `Couldn't load ${path}. Check your connection, then reload the page.`;
}
