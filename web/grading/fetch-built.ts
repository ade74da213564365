import { assetUrl } from '../frame/site-url.ts';

const known = new Map<string, unknown>();

/** A JSON file of the site, loaded once. Rejects with what is to be said to the learner. */
export async function fetchBuilt<T>(path: string): Promise<T> {
  if (!known.has(path)) {
    const answer = await fetch(assetUrl(path)).catch(() => undefined);
    if (!answer?.ok) throw new Error(tellNotLoaded(path));
    known.set(path, await answer.json());
  }
  return known.get(path) as T;
}

export function tellNotLoaded(path: string): string {
  return `Couldn't load ${path}. Check your connection, then reload the page.`;
}
