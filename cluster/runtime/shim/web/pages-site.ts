import { expandVariables } from '../../images/expand-variables.ts';
import { getImageTag, type Site } from './site.ts';

/**
 * An image's response for each path, or one for all paths. `$(HOSTNAME)`, `$(TAG)` and the
 * container's environment variables are expanded.
 */
export type Pages = string | Readonly<Record<string, string>>;

/** Serves the fixed pages that an image defines. */
export function pagesSite(pages: Pages = ''): Site {
  return ({ url = '/' }, { image, name }) => {
    const path = url.split('?')[0]!;
    const page = typeof pages === 'string' ? pages : Object.hasOwn(pages, path) && pages[path];
    if (page === false) return { status: 404, body: '404 page not found\n' };
    const { env } = process;
    const values = { ...(env as Record<string, string>), HOSTNAME: name, TAG: getImageTag(image) };
    const type = guessContentType(page!);
    return { ...(type && { type }), body: expandVariables(page!, values) };
  };
}

function guessContentType(page: string): string | undefined {
  if (page.startsWith('<')) return 'text/html';
  return page.startsWith('{') ? 'application/json' : undefined;
}
