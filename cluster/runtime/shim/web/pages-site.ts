import { expandVariables } from '../../images/expand-variables.ts';
import { type Site, tagOf } from './site.ts';

/** What an image says at each path, or at all of them. `$(HOSTNAME)`, `$(TAG)` and variables of the container are filled in. */
export type Pages = string | Readonly<Record<string, string>>;

/** Answers with the pages that an image brings along. */
export function pagesSite(pages: Pages = ''): Site {
  return ({ url = '/' }, { image, name }) => {
    const path = url.split('?')[0]!;
    const page = typeof pages === 'string' ? pages : Object.hasOwn(pages, path) && pages[path];
    if (page === false) return { status: 404, body: '404 page not found\n' };
    const { env } = process;
    const values = { ...(env as Record<string, string>), HOSTNAME: name, TAG: tagOf(image) };
    const type = typeOf(page!);
    return { ...(type && { type }), body: expandVariables(page!, values) };
  };
}

function typeOf(page: string): string | undefined {
  if (page.startsWith('<')) return 'text/html';
  return page.startsWith('{') ? 'application/json' : undefined;
}
