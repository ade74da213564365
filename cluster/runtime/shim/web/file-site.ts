import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { Page, Site } from './site.ts';

const mimeTypes: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.gif': 'image/gif',
  '.htm': 'text/html',
  '.html': 'text/html',
  '.js': 'application/javascript',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain',
  '.xml': 'text/xml',
};

/**
 * Serves the files in a directory, like nginx and Apache. By default, a directory without an
 * index.html is forbidden.
 */
export function fileSite(
  folder: string,
  server: string,
  renderFolder = (_path: string): Page => createErrorPage(403, 'Forbidden', server),
): Site {
  return ({ url = '/' }) => {
    const path = parsePath(url);
    if (path === undefined) return createErrorPage(400, 'Bad Request', server);
    const file = join(folder, path);
    try {
      const isFolder = statSync(file).isDirectory();
      const page = isFolder ? join(file, 'index.html') : file;
      if (isFolder && !existsSync(page)) return renderFolder(file);
      return {
        type: mimeTypes[extname(page)] ?? 'application/octet-stream',
        body: readFileSync(page),
      };
    } catch (error) {
      const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT';
      return isMissing
        ? createErrorPage(404, 'Not Found', server)
        : createErrorPage(403, 'Forbidden', server);
    }
  };
}

/** Renders a directory listing. */
export function listFolder(path: string): Page {
  const links = readdirSync(path).map(
    (name) => `<a href="${encodeURIComponent(name)}">${name}</a>`,
  );
  return { type: 'text/html', body: `<pre>\n${links.join('\n')}\n</pre>\n` };
}

/**
 * Normalizes a URL's path so that `..` can't escape the directory. Returns undefined if it's
 * malformed.
 */
function parsePath(url: string): string | undefined {
  try {
    return join('/', decodeURIComponent(url.split('?')[0]!));
  } catch {
    return undefined;
  }
}

function createErrorPage(status: number, title: string, server: string): Page {
  const heading = `${status} ${title}`;
  return {
    status,
    type: 'text/html',
    body: `<html>\n<head><title>${heading}</title></head>\n<body>\n<center><h1>${heading}</h1></center>\n<hr><center>${server}</center>\n</body>\n</html>\n`,
  };
}
