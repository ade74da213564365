import type { IncomingMessage } from 'node:http';

interface Answered {
  readonly image: string;
  readonly status: number;
  /** In bytes. */
  readonly length: number;
}

/** What was asked, for the log of a web server. nginx and Apache have lines of their own form, which tutorials show. */
export function accessLine(request: IncomingMessage, { image, status, length }: Answered): string {
  const { method, url, httpVersion, headers, socket } = request;
  const known = /nginx|httpd|apache/.exec(image)?.[0];
  if (!known) return `${method} ${url} ${status}`;
  const from = socket.remoteAddress ?? '127.0.0.1';
  const line = `${from} - - [${formatDay(new Date())}] "${method} ${url} HTTP/${httpVersion}" ${status} ${length}`;
  if (known !== 'nginx') return line;
  return `${line} "${headers.referer ?? '-'}" "${headers['user-agent'] ?? '-'}" "-"`;
}

/** `22/Dec/2026:10:15:00 +0000`. */
function formatDay(date: Date): string {
  const [, day, month, year, time] = date.toUTCString().split(' ');
  return `${day}/${month}/${year}:${time} +0000`;
}
