import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BrowserType, type LaunchOptions, type Tab, viewport } from './browser.ts';
import { BrowserConnection } from './browser-connection.ts';

/** WebDriver's code points for special keys. */
const keyValues: Readonly<Record<string, string>> = {
  Tab: '\uE004',
  Enter: '\uE006',
  Control: '\uE009',
  Escape: '\uE00C',
  End: '\uE010',
  Home: '\uE011',
  ArrowUp: '\uE013',
  ArrowDown: '\uE015',
  F2: '\uE032',
  F4: '\uE034',
};

export const firefox: BrowserType = {
  name: 'Firefox',
  binaries: ['firefox-esr', 'firefox'],
  async start(binary, options) {
    const flags = ['--headless', '--remote-debugging-port=0', '--profile', createProfile(options)];
    const remote = await BrowserConnection.start(binary, flags, options.folder, '/session');
    await remote.send('session.new', { capabilities: {} });
    return { openTab: () => openTab(remote), close: () => remote.quit('browser.close') };
  },
};

function createProfile({ folder, proxyPort }: LaunchOptions): string {
  const preferences = {
    'browser.download.folderList': 2,
    'browser.download.dir': folder,
    'browser.download.alwaysOpenPanel': false,
    'network.proxy.type': 1,
    'network.proxy.http': '127.0.0.1',
    'network.proxy.http_port': proxyPort,
    'network.proxy.ssl': '127.0.0.1',
    'network.proxy.ssl_port': proxyPort,
    'network.proxy.failover_direct': false,
    'network.proxy.allow_bypass': false,
  };
  const lines = Object.entries(preferences).map(
    ([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`,
  );
  const profile = join(folder, 'profile');
  mkdirSync(profile, { recursive: true });
  writeFileSync(join(profile, 'user.js'), lines.join(''));
  return profile;
}

interface EvaluateResponse {
  readonly result?: { readonly value?: string };
  readonly exceptionDetails?: { readonly text: string };
}

async function openTab(remote: BrowserConnection): Promise<Tab> {
  const { context } = await remote.send<{ context: string }>('browsingContext.create', {
    type: 'tab',
  });
  const send = <T>(method: string, params = {}) => remote.send<T>(method, { context, ...params });
  await send('browsingContext.setViewport', { viewport });
  const moveMouse = (x: number, y: number, ...buttonActions: string[]): Promise<void> => {
    const move = { type: 'pointerMove', x: Math.round(x), y: Math.round(y) };
    const actions = [move, ...buttonActions.map((type) => ({ type, button: 0 }))];
    return send('input.performActions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
  };
  return {
    resize: (width, height) => send('browsingContext.setViewport', { viewport: { width, height } }),
    moveMouse: (x, y) => moveMouse(x, y),
    clickAt: (x, y) => moveMouse(x, y, 'pointerDown', 'pointerUp'),
    goTo: (url) => send('browsingContext.navigate', { url, wait: 'interactive' }),
    async evaluate(expression) {
      const { result, exceptionDetails } = await remote.send<EvaluateResponse>('script.evaluate', {
        expression: `Promise.resolve(${expression}).then(JSON.stringify)`,
        target: { context },
        awaitPromise: true,
      });
      if (exceptionDetails) throw new Error(`${expression}: ${exceptionDetails.text}`);
      return result?.value && JSON.parse(result.value);
    },
    press: (key, modifier) =>
      send('input.performActions', {
        actions: [createKeyChord(modifier ? [modifier, key] : [key])],
      }),
    screenshot: async () =>
      Buffer.from(
        (await send<{ data: string }>('browsingContext.captureScreenshot')).data,
        'base64',
      ),
    close: () => send('browsingContext.close'),
  };
}

function createKeyChord(keys: readonly string[]): object {
  const values = keys.map((key) => keyValues[key] ?? key);
  const down = values.map((value) => ({ type: 'keyDown', value }));
  const up = values.toReversed().map((value) => ({ type: 'keyUp', value }));
  return { type: 'key', id: 'keyboard', actions: [...down, ...up] };
}
