import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from './client.ts';
import { type CurlOptions, curlTable, makeRequest, readBody } from './curl-options.ts';
import { type CurlError, Transfer } from './curl-transfer.ts';
import { type HttpRequest, readUrl } from './http-request.ts';
import { BadUsage, listOptions, Options, Unsupported } from './options.ts';

/** Gets pages, with the words and exit codes of curl 7.88. It shows no progress meter. */
export const curl: Client = {
  usage: `curl [OPTIONS] URL...\nOptions: ${listOptions(curlTable)}`,
  usageCode: 2,
  async run(words) {
    const options = new Options(curlTable, words);
    const urls = readUrls(options);
    checkValues(options);
    const body = readBody(options);
    let exitCode = 0;
    for (const [index, url] of urls.entries()) {
      const remote = options.has('remote-name') ? url.pathname.split('/').at(-1)! : '-';
      const path = options.all('output')[index] ?? remote;
      exitCode = await getPage(options, makeRequest(options, url, body), path);
    }
    return exitCode;
  },
};

function readUrls(options: CurlOptions): URL[] {
  const words = [...options.operands, ...options.all('url')];
  if (words.length === 0) throw new BadUsage('no URL specified');
  const pattern = words.find((word) => /\[\w+-\w+(:\d+)?\]|\{.*,.*\}/.test(word));
  if (pattern && !options.has('globoff')) throw new Unsupported(`the pattern in ${pattern}`);
  return words.map(readUrl);
}

/** Throws before the first request what would come up after it. */
function checkValues(options: CurlOptions): void {
  for (const name of ['max-time', 'connect-timeout', 'retry', 'retry-delay'] as const)
    options.number(name);
  formatFacts(options.get('write-out') ?? '', new Transfer(options, '-').facts);
}

async function getPage(options: CurlOptions, request: HttpRequest, path: string): Promise<number> {
  const isSilent = options.has('silent') && !options.has('show-error');
  for (let retries = 0; ; retries += 1) {
    const transfer = new Transfer(options, path);
    const error = await transfer.run(request);
    if (error && !isSilent) console.error(`curl: (${error.exitCode}) ${error.message}`);
    if (retries >= (options.number('retry') ?? 0) || !isTransient(options, transfer, error)) {
      process.stdout.write(formatFacts(options.get('write-out') ?? '', transfer.facts));
      return error?.exitCode ?? 0;
    }
    await sleep((options.number('retry-delay') || Math.min(2 ** retries, 600)) * 1000);
  }
}

function isTransient(options: CurlOptions, { facts }: Transfer, error?: CurlError): boolean {
  if (/^(408|429|50[0234])$/.test(facts.http_code)) return true;
  if (!error) return false;
  if (error.exitCode === 7 && options.has('retry-connrefused')) return true;
  return error.exitCode === 6 || error.exitCode === 28 || options.has('retry-all-errors');
}

/** Fills in the format of `--write-out`. Throws Unsupported. */
function formatFacts(format: string, facts: Readonly<Record<string, string | number>>): string {
  if (format.startsWith('@')) throw new Unsupported(`--write-out ${format}`);
  const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '%': '%' };
  return format.replace(/%\{(\w+)\}|\\[nrt]|%%/g, (whole, name?: string) => {
    if (name === undefined) return escapes[whole[1]!]!;
    if (!Object.hasOwn(facts, name)) throw new Unsupported(`${whole} in --write-out`);
    return String(facts[name]);
  });
}
