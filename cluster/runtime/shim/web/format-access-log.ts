import type { IncomingMessage } from 'node:http';

interface ResponseInfo {
  readonly image: string;
  /** The client's address, which a closed socket no longer has. */
  readonly client: string;
  readonly status: number;
  /** The body size in bytes. */
  readonly length: number;
}

/**
 * Formats a line of the access log. The nginx and Apache images use their real formats, which
 * tutorials show.
 */
export function formatAccessLog(
  request: IncomingMessage,
  { image, client, status, length }: ResponseInfo,
): string {
  const { method, url, httpVersion, headers } = request;
  const serverName = /nginx|httpd|apache/.exec(image)?.[0];
  if (!serverName) return `${method} ${url} ${status}`;
  const line = `${client} - - [${formatTimestamp(new Date())}] "${method} ${url} HTTP/${httpVersion}" ${status} ${length}`;
  if (serverName !== 'nginx') return line;
  return `${line} "${headers.referer ?? '-'}" "${headers['user-agent'] ?? '-'}" "-"`;
}

/** Formats a time as `22/Dec/2026:10:15:00 +0000`. */
function formatTimestamp(date: Date): string {
  const [, day, month, year, time] = date.toUTCString().split(' ');
  return `${day}/${month}/${year}:${time} +0000`;
}
