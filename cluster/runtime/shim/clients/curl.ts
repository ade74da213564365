import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from './client.ts';
import { buildRequest, type CurlOptions, curlOptionTable, readBody } from './curl-options.ts';
import { type CurlError, Transfer } from './curl-transfer.ts';
import { type HttpRequest, parseUrl } from './http-request.ts';
import { formatOptions, Options, UnsupportedError, UsageError } from './options.ts';

/** A simplified curl with the messages and exit codes of version 7.88. It has no progress meter. */
export const curl: Client = {
  usage: `curl [OPTIONS] URL...\nOptions: ${formatOptions(curlOptionTable)}`,
  usageCode: 2,
  async run(args) {
    const options = new Options(curlOptionTable, args);
    const urls = readUrls(options);
    validateOptions(options);
    const body = readBody(options);
    let exitCode = 0;
    for (const [index, url] of urls.entries()) {
      const remote = options.has('remote-name') ? url.pathname.split('/').at(-1)! : '-';
      const path = options.all('output')[index] ?? remote;
      exitCode = await fetchWithRetries(options, buildRequest(options, url, body), path);
    }
    return exitCode;
  },
};

function readUrls(options: CurlOptions): URL[] {
  const args = [...options.operands, ...options.all('url')];
  if (args.length === 0) throw new UsageError('no URL specified');
  const pattern = args.find((arg) => /\[\w+-\w+(:\d+)?\]|\{.*,.*\}/.test(arg));
  if (pattern && !options.has('globoff')) throw new UnsupportedError(`the pattern in ${pattern}`);
  return args.map(parseUrl);
}

/** Validates option values up front, so that errors come before the first request. */
function validateOptions(options: CurlOptions): void {
  for (const name of ['max-time', 'connect-timeout', 'retry', 'retry-delay'] as const)
    options.number(name);
  formatWriteOut(options.get('write-out') ?? '', new Transfer(options, '-').variables);
}

async function fetchWithRetries(
  options: CurlOptions,
  request: HttpRequest,
  path: string,
): Promise<number> {
  const isSilent = options.has('silent') && !options.has('show-error');
  for (let retries = 0; ; retries += 1) {
    const transfer = new Transfer(options, path);
    const error = await transfer.run(request);
    if (error && !isSilent) console.error(`curl: (${error.exitCode}) ${error.message}`);
    if (retries >= (options.number('retry') ?? 0) || !isTransient(options, transfer, error)) {
      process.stdout.write(formatWriteOut(options.get('write-out') ?? '', transfer.variables));
      return error?.exitCode ?? 0;
    }
    await sleep((options.number('retry-delay') || Math.min(2 ** retries, 600)) * 1000);
  }
}

function isTransient(options: CurlOptions, { variables }: Transfer, error?: CurlError): boolean {
  if (/^(408|429|50[0234])$/.test(variables.http_code)) return true;
  if (!error) return false;
  if (error.exitCode === 7 && options.has('retry-connrefused')) return true;
  return error.exitCode === 6 || error.exitCode === 28 || options.has('retry-all-errors');
}

/**
 * Expands a `--write-out` format. Throws UnsupportedError for an unknown variable or a format file.
 */
function formatWriteOut(
  format: string,
  variables: Readonly<Record<string, string | number>>,
): string {
  if (format.startsWith('@')) throw new UnsupportedError(`--write-out ${format}`);
  const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '%': '%' };
  return format.replace(/%\{(\w+)\}|\\[nrt]|%%/g, (match, name?: string) => {
    if (name === undefined) return escapes[match[1]!]!;
    if (!Object.hasOwn(variables, name)) throw new UnsupportedError(`${match} in --write-out`);
    return String(variables[name]);
  });
}
