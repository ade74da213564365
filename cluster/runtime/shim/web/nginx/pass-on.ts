import { request as ask, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { connectOther } from '../call-others.ts';
import type { Page } from '../site.ts';

/** Where requests go on, as `proxy_pass` and its friends say it. */
export interface Way {
  readonly target: string;
  readonly prefix: string;
  readonly upstreams: ReadonlyMap<string, readonly string[]>;
  readonly headers: readonly (readonly string[])[];
}

let turns = 0;

/** Asks another server, and answers with what it says. */
export async function passOn(
  request: IncomingMessage,
  { target, prefix, upstreams, headers }: Way,
): Promise<Page> {
  const [, place = '', rest = ''] = /^https?:\/\/([^/]+)(.*)$/.exec(target) ?? [];
  const hosts = upstreams.get(place) ?? [place];
  const [host = '', port] = hosts[turns++ % hosts.length]!.split(':');
  // A target with a path of its own takes the place of the beginning.
  const { method = 'GET', url = '/' } = request;
  const path = rest ? rest + url.slice(prefix.length) : url;
  const own = Object.fromEntries(headers.map(([key = '', value = '']) => [key, value]));
  const body = await buffer(request);
  const sent = { ...request.headers, host: place, connection: 'close', ...own };
  try {
    const socket = await connectOther(host, Number(port ?? 80));
    const answer = await new Promise<IncomingMessage>((done, fail) => {
      ask({ createConnection: () => socket, method, path, headers: sent }, done)
        .once('error', fail)
        .end(body);
    });
    const { 'content-type': type, location } = answer.headers;
    return {
      status: answer.statusCode ?? 502,
      ...(type && { type }),
      ...(location && { headers: { location } }),
      body: await buffer(answer),
    };
  } catch (error) {
    console.error(`[error] ${(error as Error).message} while connecting to upstream ${target}`);
    return { status: 502, type: 'text/html', body: '<h1>502 Bad Gateway</h1>\n' };
  }
}
