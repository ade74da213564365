import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { vi } from 'vitest';
import { WebSocket } from 'ws';
import { reportSkipped } from '../../support/report-skipped.ts';
import { chromium, headlessFlags } from '../site/browsers/chromium.ts';

/** Returns the name of the Chromium binary. Warns and returns undefined if it isn't installed. */
export function findBrowser(): string | undefined {
  const found = chromium.binaries.find((name) => spawnSync(name, ['--version']).status === 0);
  if (!found) reportSkipped('pages in a real browser, because Chromium is not installed');
  return found;
}

interface CdpResponse {
  readonly id?: number;
  readonly result?: {
    readonly result?: { readonly value?: unknown };
    readonly exceptionDetails?: { readonly exception?: { readonly description?: string } };
    readonly data?: string;
  };
}

/**
 * A page in its own headless Chromium with a laptop-sized window, driven over the DevTools
 * protocol.
 */
export class BrowserPage {
  readonly #browser: ChildProcess;
  readonly #folder: string;
  readonly #socket: WebSocket;
  readonly #pending = new Map<number, (response: CdpResponse) => void>();
  #lastId = 0;

  private constructor(browser: ChildProcess, folder: string, socket: WebSocket) {
    this.#browser = browser;
    this.#folder = folder;
    this.#socket = socket;
    socket.on('message', (data) => {
      const response = JSON.parse(data.toString()) as CdpResponse;
      if (response.id) this.#pending.get(response.id)?.(response);
    });
  }

  static async open(binary: string, address: string): Promise<BrowserPage> {
    const folder = mkdtempSync(join(tmpdir(), 'course-browser-'));
    const instanceFlags = [`--user-data-dir=${folder}`, '--window-size=1280,800'];
    const browser = spawn(binary, [...headlessFlags, ...instanceFlags, 'about:blank'], {
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const port = await readPort(browser);
    browser.stderr.resume();
    const socket = new WebSocket(await vi.waitUntil(() => findPage(port), 60_000));
    await once(socket, 'open');
    const page = new BrowserPage(browser, folder, socket);
    await page.send('Page.navigate', { url: address });
    return page;
  }

  send(method: string, params: object = {}): Promise<CdpResponse> {
    this.#lastId += 1;
    const id = this.#lastId;
    this.#socket.send(JSON.stringify({ id, method, params }));
    return new Promise((resolve) => this.#pending.set(id, resolve));
  }

  /** Evaluates an expression in the page and returns its value. */
  async evaluate(expression: string): Promise<unknown> {
    const options = { expression, returnByValue: true, awaitPromise: true };
    const { result } = await this.send('Runtime.evaluate', options);
    const { exception } = result?.exceptionDetails ?? {};
    if (exception) throw new Error(`${expression}: ${exception.description}`);
    return result?.result?.value;
  }

  /** Waits up to 30 seconds for an expression to become truthy. */
  async waitFor(expression: string): Promise<void> {
    for (let waited = 0; waited < 30_000; waited += 50) {
      if (await this.evaluate(`Boolean(${expression})`)) return;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    throw new Error(
      `Never true: ${expression}. The page: ${await this.evaluate('document.body.innerText')}`,
    );
  }

  /** Presses one key: a single character, or a key name such as `Enter`. */
  async press(key: string, modifiers = 0): Promise<void> {
    const text = key.length === 1 ? key : key === 'Enter' ? '\r' : undefined;
    const code = key === 'Enter' ? 13 : key === 'Escape' ? 27 : undefined;
    const event = { key, modifiers, windowsVirtualKeyCode: code, ...(text && { text }) };
    await this.send('Input.dispatchKeyEvent', { type: 'keyDown', ...event });
    await this.send('Input.dispatchKeyEvent', { type: 'keyUp', ...event });
  }

  async type(text: string): Promise<void> {
    await this.send('Input.insertText', { text });
  }

  /** Returns a PNG screenshot of the page. */
  async screenshot(): Promise<Buffer> {
    const { result } = await this.send('Page.captureScreenshot', { format: 'png' });
    return Buffer.from(result!.data!, 'base64');
  }

  async close(): Promise<void> {
    // Chromium's child processes write to the profile directory until they close its stdio.
    const closed = once(this.#browser, 'close');
    this.#socket.send(JSON.stringify({ id: 0, method: 'Browser.close' }));
    await closed;
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

/**
 * Returns the page's WebSocket URL, or undefined if there's no page yet. The browser starts
 * listening before it has one.
 */
async function findPage(port: string): Promise<string | undefined> {
  const response = await fetch(`http://127.0.0.1:${port}/json/list`);
  const targets = (await response.json()) as { type: string; webSocketDebuggerUrl: string }[];
  return targets.find(({ type }) => type === 'page')?.webSocketDebuggerUrl;
}

async function readPort(browser: ChildProcess): Promise<string> {
  for await (const line of createInterface({ input: browser.stderr! })) {
    const [, port] = /DevTools listening on ws:\/\/[^:]+:(\d+)\//.exec(line) ?? [];
    if (port) return port;
  }
  throw new Error('the browser did not start');
}
