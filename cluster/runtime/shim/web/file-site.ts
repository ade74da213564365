import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { Page, Site } from './site.ts';

const types: Readonly<Record<string, string>> = {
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

/** Answers with the files of a folder, as nginx and Apache do it. A folder without a page of its own is not shown. */
export function fileSite(
  folder: string,
  server: string,
  showFolder = (_path: string): Page => tellProblem(403, 'Forbidden', server),
): Site {
  return ({ url = '/' }) => {
    const path = readPath(url);
    if (path === undefined) return tellProblem(400, 'Bad Request', server);
    const file = join(folder, path);
    try {
      const isFolder = statSync(file).isDirectory();
      const page = isFolder ? join(file, 'index.html') : file;
      if (isFolder && !existsSync(page)) return showFolder(file);
      return { type: types[extname(page)] ?? 'application/octet-stream', body: readFileSync(page) };
    } catch (error) {
      const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT';
      return isMissing
        ? tellProblem(404, 'Not Found', server)
        : tellProblem(403, 'Forbidden', server);
    }
  };
}

/** What is in a folder, as links. */
export function listFolder(path: string): Page {
  const links = readdirSync(path).map(
    (name) => `<a href="${encodeURIComponent(name)}">${name}</a>`,
  );
  return { type: 'text/html', body: `<pre>\n${links.join('\n')}\n</pre>\n` };
}

/** Without `..`, so that it stays in the folder. Undefined for one that makes no sense. */
function readPath(url: string): string | undefined {
  try {
    return join('/', decodeURIComponent(url.split('?')[0]!));
  } catch {
    return undefined;
  }
}

function tellProblem(status: number, title: string, server: string): Page {
  const heading = `${status} ${title}`;
  return {
    status,
    type: 'text/html',
    body: `<html>\n<head><title>${heading}</title></head>\n<body>\n<center><h1>${heading}</h1></center>\n<hr><center>${server}</center>\n</body>\n</html>\n`,
  };
}
