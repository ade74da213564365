import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { basename, join } from 'node:path';
import type { Client } from './client.ts';
import { connectAddress, describeErrno } from './connect-address.ts';
import { findAddress } from './connect-host.ts';
import { createTimeoutError, withDeadline } from './deadline.ts';
import {
  basicAuthorization,
  findEndpoint,
  findRedirect,
  formatResponseHead,
  type HttpRequest,
  mergeHeaders,
  parseUrl,
  sendRequest,
  upgradeIfHttps,
} from './http-request.ts';
import { formatOptions, Options, UsageError } from './options.ts';
import { type Output, openOutput } from './output.ts';

/**
 * The supported options: each one's short letter, if any, followed by `=` if it takes a value. Like
 * busybox, this wget tries only once and ignores `--tries`.
 */
const optionTable = {
  'output-document': 'O=',
  'directory-prefix': 'P=',
  quiet: 'q',
  'no-verbose': '',
  'server-response': 'S',
  spider: '',
  timeout: 'T=',
  tries: 't=',
  header: '=',
  'user-agent': 'U=',
  'post-data': '=',
  'post-file': '=',
  'no-check-certificate': '',
  'ca-certificate': '=',
  'no-proxy': '',
  'inet4-only': '4',
};
type WgetOptions = Options<keyof typeof optionTable>;

const maxRedirects = 16;

/** A simplified wget with the messages and exit codes of busybox 1.35. */
export const wget: Client = {
  usage: `wget [OPTIONS] URL...\nOptions: ${formatOptions(optionTable)}`,
  usageCode: 1,
  async run(args) {
    const normalized = args.map((arg) => (arg === '-nv' ? '--no-verbose' : arg));
    const options = new Options(optionTable, normalized);
    const urls = options.operands.map(parseUrl);
    if (urls.length === 0) throw new UsageError('missing URL');
    const download = new Download(options);
    for (const url of urls) await download.fetch(url).catch(rethrowTimeout);
    return 0;
  },
};

class Download {
  readonly #options: WgetOptions;
  readonly #timeoutMs: number;
  /** With `-O`, all downloads go to this one file. */
  #document: Output | undefined;

  constructor(options: WgetOptions) {
    this.#options = options;
    this.#timeoutMs = (options.number('timeout') ?? 900) * 1000;
  }

  async fetch(url: URL): Promise<void> {
    const response = await this.#follow(url, maxRedirects);
    if (response.statusCode! >= 300)
      throw new Error(`server returned error: ${formatResponseHead(response)[0]}`);
    if (this.#options.has('spider')) return this.#log('remote file exists');
    const defaultPath = join(this.#options.get('directory-prefix') ?? '', findFileName(url));
    const path = this.#options.get('output-document') ?? defaultPath;
    const write = this.#open(path);
    this.#log(path === '-' ? 'writing to stdout' : `saving to '${path}'`);
    let bytes = 0;
    for await (const chunk of response) {
      bytes += chunk.length;
      await write(chunk);
    }
    const bar = `100% |${'*'.repeat(32)}| ${String(bytes).padStart(5)}  0:00:00 ETA`;
    this.#log(`${basename(path).slice(0, 20).padEnd(20)} ${bar}`);
    this.#log(path === '-' ? 'written to stdout' : `'${path}' saved`);
  }

  async #follow(url: URL, redirectsLeft: number): Promise<IncomingMessage> {
    const response = await this.#sendRequest(url, redirectsLeft === maxRedirects);
    if (this.#options.has('server-response')) {
      for (const line of [...formatResponseHead(response), '']) console.error(`  ${line}`);
    }
    const next = findRedirect(response, url);
    if (next && redirectsLeft === 0) throw new Error('too many redirections');
    return next ? this.#follow(next, redirectsLeft - 1) : response;
  }

  async #sendRequest(url: URL, isFirst: boolean): Promise<IncomingMessage> {
    const request = this.#buildRequest(url);
    const { host, port } = findEndpoint(url);
    const address = await findAddress(host).catch(() => {
      throw new Error(`bad address '${url.host}'`);
    });
    if (isFirst) this.#log(`Connecting to ${url.host} (${address}:${port})`);
    const connecting = connectAddress(address, port).catch((error: Error) => {
      throw new Error(`can't connect to remote host (${address}): ${describeErrno(error)}`);
    });
    const authority = this.#options.get('ca-certificate');
    const tls = {
      rejectUnauthorized: !this.#options.has('no-check-certificate'),
      ...(authority && { ca: readFileSync(authority) }),
    };
    const connection = connecting.then((tcp) => upgradeIfHttps(tcp, url, tls));
    const socket = await withDeadline(connection, this.#timeoutMs);
    socket.setTimeout(this.#timeoutMs, () => socket.destroy(createTimeoutError()));
    return sendRequest(socket, request).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ETIMEDOUT') throw error;
      const reason = error.syscall ? `: ${describeErrno(error)}` : '';
      throw new Error(`error getting response${reason}`);
    });
  }

  #buildRequest(url: URL): HttpRequest {
    const data = this.#options.get('post-data');
    const file = this.#options.get('post-file');
    const body = file ? readFileSync(file) : data === undefined ? undefined : Buffer.from(data);
    const defaultHeaders = Object.entries({
      Host: url.host,
      'User-Agent': this.#options.get('user-agent') ?? 'Wget',
      Connection: 'close',
      Authorization: basicAuthorization(url),
      'Content-Type': body ? 'application/x-www-form-urlencoded' : '',
      'Content-Length': body ? String(body.length) : '',
    });
    const headers = mergeHeaders(defaultHeaders, this.#options.all('header'));
    return { method: body ? 'POST' : 'GET', url, headers, body };
  }

  #open(path: string): Output {
    try {
      if (!this.#options.has('output-document')) return openOutput(path, 'wx');
      this.#document ??= openOutput(path);
      return this.#document;
    } catch (error) {
      throw new Error(`can't open '${path}': ${describeErrno(error as Error)}`, { cause: error });
    }
  }

  #log(line: string): void {
    if (!this.#options.has('quiet') && !this.#options.has('no-verbose')) console.error(line);
  }
}

function findFileName({ pathname }: URL): string {
  return pathname.split('/').at(-1) || 'index.html';
}

function rethrowTimeout(error: NodeJS.ErrnoException): never {
  throw error.code === 'ETIMEDOUT' ? new Error('download timed out', { cause: error }) : error;
}
