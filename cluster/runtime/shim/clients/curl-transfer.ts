import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { connectAddress, describeErrno } from './connect-address.ts';
import { findAddress } from './connect-host.ts';
import { buildRedirectRequest, type CurlOptions, readTlsOptions } from './curl-options.ts';
import { withDeadline } from './deadline.ts';
import {
  findEndpoint,
  findRedirect,
  formatResponseHead,
  type HttpRequest,
  sendRequest,
  upgradeIfHttps,
} from './http-request.ts';
import { type Output, openOutput } from './output.ts';

/** A failed transfer, with its exit code from libcurl-errors(3). */
export class CurlError extends Error {
  readonly exitCode: number;

  constructor(exitCode: number, message: string) {
    super(message);
    this.exitCode = exitCode;
  }
}

const maxRedirects = 50;

/** One attempt to fetch one URL. */
export class Transfer {
  /** The variables available to `--write-out`. */
  readonly variables = {
    http_code: '000',
    response_code: '000',
    content_type: '',
    url_effective: '',
    redirect_url: '',
    remote_ip: '',
    remote_port: 0,
    num_redirects: 0,
    size_download: 0,
    time_namelookup: '0.000000',
    time_connect: '0.000000',
    time_starttransfer: '0.000000',
    time_total: '0.000000',
  };
  readonly #options: CurlOptions;
  readonly #path: string;
  readonly #start = performance.now();
  readonly #files = new Map<string, Output>();
  #socket: Socket | undefined;

  /** The response is written to `path`, where `-` means stdout. */
  constructor(options: CurlOptions, path: string) {
    this.#options = options;
    this.#path = path;
  }

  /** Runs the transfer and returns its error, if any. */
  async run(request: HttpRequest): Promise<CurlError | undefined> {
    try {
      await withDeadline(this.#follow(request), this.#timeoutMs('max-time'));
      return undefined;
    } catch (error) {
      return error instanceof CurlError ? error : this.#toCurlError(error as Error);
    } finally {
      this.#socket?.destroy();
      this.variables.time_total = this.#elapsedSeconds();
    }
  }

  async #follow(request: HttpRequest): Promise<void> {
    const response = await this.#sendRequest(request);
    const status = response.statusCode!;
    const next = findRedirect(response, request.url);
    await this.#printHeaders(response);
    if (next && this.#options.has('location')) {
      if (this.variables.num_redirects++ === maxRedirects)
        throw new CurlError(47, `Maximum (${maxRedirects}) redirects followed`);
      this.#socket?.destroy();
      return this.#follow(buildRedirectRequest(this.#options, request, next, status));
    }
    this.variables.redirect_url = next?.href ?? '';
    const isError = status >= 400;
    if (!(isError && this.#options.has('fail'))) await this.#save(response);
    if (isError && (this.#options.has('fail') || this.#options.has('fail-with-body')))
      throw new CurlError(22, `The requested URL returned error: ${status}`);
  }

  async #sendRequest(request: HttpRequest): Promise<IncomingMessage> {
    const { method, url, headers } = request;
    this.variables.url_effective = url.href;
    const socket = await withDeadline(this.#connect(url), this.#timeoutMs('connect-timeout'));
    const lines = headers.map(([name, value]) => `${name}: ${value}`);
    this.#trace('>', [`${method} ${url.pathname}${url.search} HTTP/1.1`, ...lines, '']);
    const response = await sendRequest(socket, request);
    const code = String(response.statusCode);
    Object.assign(this.variables, {
      http_code: code,
      response_code: code,
      content_type: response.headers['content-type'] ?? '',
      time_starttransfer: this.#elapsedSeconds(),
    });
    return response;
  }

  async #connect(url: URL): Promise<Socket> {
    const { host, port } = findEndpoint(url);
    const override = this.#options
      .all('resolve')
      .find((each) => each.startsWith(`${host}:${port}:`));
    const address = await findAddress(override?.split(':')[2] ?? host).catch(() => {
      throw new CurlError(6, `Could not resolve host: ${host}`);
    });
    this.variables.time_namelookup = this.#elapsedSeconds();
    this.#trace('*', [`  Trying ${address}:${port}...`]);
    this.#socket = await connectAddress(address, port).catch(() => {
      const summary = `Failed to connect to ${host} port ${port} after ${this.#elapsedMs()} ms`;
      throw new CurlError(7, `${summary}: Couldn't connect to server`);
    });
    Object.assign(this.variables, { remote_ip: address, remote_port: port });
    this.variables.time_connect = this.#elapsedSeconds();
    this.#trace('*', [`Connected to ${host} (${address}) port ${port} (#0)`]);
    if (url.protocol === 'https:') this.#socket = await this.#secure(this.#socket, url);
    return this.#socket;
  }

  async #secure(socket: Socket, url: URL): Promise<Socket> {
    try {
      return await upgradeIfHttps(socket, url, readTlsOptions(this.#options));
    } catch (error) {
      const { code = '', message, path } = error as NodeJS.ErrnoException;
      if (path) throw new CurlError(77, `error setting certificate file: ${path}`);
      if (/CERT|SIGNATURE/.test(code))
        throw new CurlError(60, `SSL certificate problem: ${message}`);
      throw new CurlError(35, `TLS connect error: ${message.trim()}`);
    }
  }

  async #printHeaders(response: IncomingMessage): Promise<void> {
    const lines = [...formatResponseHead(response), ''];
    this.#trace('<', lines);
    const text = lines.map((line) => `${line}\r\n`).join('');
    const dump = this.#options.get('dump-header');
    if (dump) await this.#write(dump, text);
    if (this.#options.has('include') || this.#options.has('head'))
      await this.#write(this.#path, text);
  }

  async #save(response: IncomingMessage): Promise<void> {
    await this.#write(this.#path, '');
    for await (const chunk of response) {
      this.variables.size_download += chunk.length;
      await this.#write(this.#path, chunk);
    }
  }

  async #write(path: string, bytes: Buffer | string): Promise<void> {
    try {
      if (!this.#files.has(path)) this.#files.set(path, openOutput(path));
      await this.#files.get(path)!(bytes);
    } catch (error) {
      const reason = describeErrno(error as Error);
      throw new CurlError(23, `Failure writing output to ${path}: ${reason}`);
    }
  }

  #toCurlError(error: NodeJS.ErrnoException): CurlError {
    if (error.code === 'ETIMEDOUT') {
      const summary = `Operation timed out after ${this.#elapsedMs()} milliseconds`;
      return new CurlError(28, `${summary} with ${this.variables.size_download} bytes received`);
    }
    if (error.message === 'socket hang up') return new CurlError(52, 'Empty reply from server');
    if (error.message === 'aborted')
      return new CurlError(18, 'transfer closed with outstanding read data remaining');
    return new CurlError(56, `Recv failure: ${describeErrno(error)}`);
  }

  #trace(prefix: string, lines: readonly string[]): void {
    if (this.#options.has('verbose')) {
      for (const line of lines) console.error(`${prefix} ${line}`);
    }
  }

  #timeoutMs(option: 'max-time' | 'connect-timeout'): number {
    return (this.#options.number(option) ?? 0) * 1000;
  }

  #elapsedMs(): number {
    return Math.round(performance.now() - this.#start);
  }

  #elapsedSeconds(): string {
    return ((performance.now() - this.#start) / 1000).toFixed(6);
  }
}
