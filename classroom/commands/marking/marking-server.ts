import { randomBytes, timingSafeEqual } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import * as v from 'valibot';
import { builtFile } from '../../../grader/hosting.ts';
import { markup } from '../../../text/index.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { renderPage } from '../../outputs/pages/page.ts';
import type { CourseClass } from '../class.ts';
import { applyMarkRequest } from './apply-mark-request.ts';
import { type MarkRequest, markSchema } from './mark-request.ts';
import { markingStyle } from './marking-style.ts';
import { getClassView, getWorkView } from './marking-view.ts';
import { PageUpdater } from './page-updater.ts';

/** Comments are short, and there are no file uploads. */
const maxBodyBytes = 100_000;

/**
 * The local HTTP server for marking a class in a browser. The page itself has no data. Everything
 * else requires a secret key, which is passed in the URL fragment so that other sites and users
 * can't see it.
 */
export class MarkingServer {
  readonly #course: CourseClass;
  readonly #pages: PageUpdater;
  readonly #server: Server;
  readonly #key = randomBytes(24).toString('base64url');

  private constructor(course: CourseClass, pages: PageUpdater) {
    this.#course = course;
    this.#pages = pages;
    this.#server = createServer((request, response) => void this.#serve(request, response));
  }

  /**
   * Starts the server. Pass 0 for any free port. Rejects with Node's error if the port is in use.
   */
  static async open(
    course: CourseClass,
    port: number,
    warn?: (line: string) => void,
  ): Promise<MarkingServer> {
    const marking = new MarkingServer(course, new PageUpdater(await course.snapshotPages(), warn));
    await new Promise<void>((resolve, reject) => {
      marking.#server.once('error', reject).listen(port, '127.0.0.1', resolve);
    });
    marking.#pages.start();
    return marking;
  }

  get address(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/#${this.#key}`;
  }

  /** Stops the server and regenerates the static pages one last time. Changes are already saved. */
  async close(): Promise<void> {
    this.#server.close();
    this.#server.closeAllConnections();
    await this.#pages.stop();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { status, type = 'application/json', body } = await this.#route(request);
    response.writeHead(status, {
      'content-type': `${type}; charset=utf-8`,
      'cache-control': 'no-store',
      'referrer-policy': 'same-origin',
      'x-content-type-options': 'nosniff',
      'x-frame-options': 'DENY',
    });
    response.end(typeof body === 'string' ? body : JSON.stringify(body));
  }

  async #route(
    request: IncomingMessage,
  ): Promise<{ readonly status: number; readonly type?: string; readonly body: unknown }> {
    if (!isLocalRequest(request))
      return { status: 403, body: { problem: 'Use the link that the command printed.' } };
    if (!URL.canParse(request.url ?? '/', 'http://here'))
      return { status: 400, body: { problem: "That isn't a valid page address." } };
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://here');
    if (pathname === '/') return { status: 200, type: 'text/html', body: renderMarkingPage() };
    if (!this.#hasValidKey(request))
      return {
        status: 403,
        body: { problem: 'Open the full link that the command printed.' },
      };
    try {
      const query = [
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
        return { status: 200, body: await getWorkView(this.#course, ...query) };
      if (pathname !== '/mark' || request.method !== 'POST')
        return { status: 404, body: { problem: 'There is no such page.' } };
      const mark = parseMarkRequest(await readBody(request));
      const result = await applyMarkRequest(this.#course, mark);
      if (result.saved) await this.#pages.afterSave();
      return { status: result.saved ? 200 : 409, body: result.work };
    } catch (error) {
      const { message } = error as Error;
      return { status: error instanceof ClassInputError ? 400 : 500, body: { problem: message } };
    }
  }

  #hasValidKey({ headers }: IncomingMessage): boolean {
    const provided = Buffer.from(String(headers['x-course-key'] ?? ''));
    const key = Buffer.from(this.#key);
    return provided.length === key.length && timingSafeEqual(provided, key);
  }
}

/** The page's script fetches the class, using the key from the URL. */
function renderMarkingPage(): string {
  const script = readFileSync(builtFile('marking-page.js'), 'utf8');
  const body = markup`<div id="app"><p>Loading the class...</p></div><noscript><p>This page needs JavaScript.</p></noscript>`;
  return renderPage('Mark a class', body, { script, style: markingStyle, allowsFetch: true });
}

/**
 * Blocks requests from other sites: `Host` reveals DNS rebinding, and `Origin` reveals a
 * cross-origin request. Any port is allowed, because a tunnel uses its own.
 */
function isLocalRequest({ headers: { host = '', origin } }: IncomingMessage): boolean {
  const isLocalHost = /^(?:127\.0\.0\.1|localhost)(?::\d+)?$/.test(host);
  return isLocalHost && (origin === undefined || origin === `http://${host}`);
}

function parseMarkRequest(body: string): MarkRequest {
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
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of request) {
    length += (chunk as Buffer).length;
    if (length > maxBodyBytes) throw new ClassInputError('The text is too long.', 'Shorten it.');
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks).toString('utf8');
}
