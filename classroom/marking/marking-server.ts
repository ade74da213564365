import { randomBytes, timingSafeEqual } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import * as v from 'valibot';
import { builtFile } from '../../grader/hosting.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { CourseClass } from '../class.ts';
import type { ClassPages } from '../class-pages.ts';
import { type Mark, markSchema, markWork } from './mark-work.ts';
import { markingPage } from './marking-page.ts';
import { getClassView, getWorkView } from './marking-view.ts';

/** A comment is short, and nobody sends a file. */
const mostBytes = 100_000;
/** The class's own pages are written anew when nothing was decided for so long. */
const restMs = 3000;

/**
 * Shows a class in a browser of this computer, to be marked. The page itself says nothing; all else is given only to who knows the key,
 * which stands behind the `#` of the address, where neither other pages nor other users see it.
 */
export class MarkingServer {
  readonly #course: CourseClass;
  readonly #pages: ClassPages;
  readonly #server: Server;
  readonly #key = randomBytes(24).toString('base64url');
  #resting: NodeJS.Timeout | undefined;

  private constructor(course: CourseClass, pages: ClassPages) {
    this.#course = course;
    this.#pages = pages;
    this.#server = createServer((request, response) => void this.#serve(request, response));
  }

  /** Opens a port, 0 for any. Rejects with node's error where it is taken. */
  static async open(course: CourseClass, port: number): Promise<MarkingServer> {
    const marking = new MarkingServer(course, await course.followPages());
    await new Promise<void>((resolve, reject) => {
      marking.#server.once('error', reject).listen(port, '127.0.0.1', resolve);
    });
    return marking;
  }

  get address(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/#${this.#key}`;
  }

  /** What was decided is in the store already; the class's own pages are written once more. */
  async close(): Promise<void> {
    this.#server.close();
    this.#server.closeAllConnections();
    clearTimeout(this.#resting);
    await this.#writePages();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { status, type = 'application/json', body } = await this.#answer(request);
    response.writeHead(status, {
      'content-type': `${type}; charset=utf-8`,
      'cache-control': 'no-store',
      'referrer-policy': 'same-origin',
      'x-content-type-options': 'nosniff',
      'x-frame-options': 'DENY',
    });
    response.end(typeof body === 'string' ? body : JSON.stringify(body));
  }

  async #answer(
    request: IncomingMessage,
  ): Promise<{ readonly status: number; readonly type?: string; readonly body: unknown }> {
    if (!isFromHere(request))
      return { status: 403, body: { problem: 'Use the link that the command printed.' } };
    if (!URL.canParse(request.url ?? '/', 'http://here'))
      return { status: 400, body: { problem: "That isn't a valid page address." } };
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://here');
    if (pathname === '/') return { status: 200, type: 'text/html', body: this.#page() };
    if (!this.#knowsKey(request))
      return {
        status: 403,
        body: { problem: 'Open the full link that the command printed.' },
      };
    try {
      const asked = [
        searchParams.get('learner') ?? '',
        searchParams.get('exercise') ?? '',
      ] as const;
      if (pathname === '/version')
        return {
          status: 200,
          body: { version: await this.#course.store.data.adjustments.count() },
        };
      if (pathname === '/class') return { status: 200, body: await getClassView(this.#course) };
      if (pathname === '/work')
        return { status: 200, body: await getWorkView(this.#course, ...asked) };
      if (pathname !== '/mark' || request.method !== 'POST')
        return { status: 404, body: { problem: 'There is no such page.' } };
      const mark = parseMark(await readBody(request));
      const marked = await markWork(this.#course, mark);
      if (marked.kept) this.#restLater();
      return { status: marked.kept ? 200 : 409, body: marked.work };
    } catch (error) {
      const { message } = error as Error;
      return { status: error instanceof ClassInputError ? 400 : 500, body: { problem: message } };
    }
  }

  #page(): string {
    return markingPage(readFileSync(builtFile('marking-page.js'), 'utf8'));
  }

  #knowsKey({ headers }: IncomingMessage): boolean {
    const given = Buffer.from(String(headers['x-course-key'] ?? ''));
    const key = Buffer.from(this.#key);
    return given.length === key.length && timingSafeEqual(given, key);
  }

  #restLater(): void {
    clearTimeout(this.#resting);
    this.#resting = setTimeout(() => void this.#writePages().catch(() => {}), restMs);
  }

  async #writePages(): Promise<void> {
    await this.#pages.update();
  }
}

/**
 * Another page can give its own name our address, which `Host` shows, or send to our address, which `Origin` shows. Any port will
 * do, because a tunnel has one of its own.
 */
function isFromHere({ headers: { host = '', origin } }: IncomingMessage): boolean {
  const isOurHost = /^(?:127\.0\.0\.1|localhost)(?::\d+)?$/.test(host);
  return isOurHost && (origin === undefined || origin === `http://${host}`);
}

function parseMark(body: string): Mark {
  try {
    return v.parse(markSchema, JSON.parse(body));
  } catch (error) {
    throw new ClassInputError(
      `The request couldn't be read: ${(error as Error).message}`,
      'Send it again.',
    );
  }
}

async function readBody(request: IncomingMessage): Promise<string> {
  const parts: Buffer[] = [];
  let length = 0;
  for await (const part of request) {
    length += (part as Buffer).length;
    if (length > mostBytes) throw new ClassInputError('The text is too long.', 'Shorten it.');
    parts.push(part as Buffer);
  }
  return Buffer.concat(parts).toString('utf8');
}
