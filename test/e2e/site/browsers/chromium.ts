import { join } from 'node:path';
import { type BrowserType, type DialogType, type Modifier, type Tab, viewport } from './browser.ts';
import { BrowserConnection } from './browser-connection.ts';

const keyCodes: Readonly<Record<string, number>> = {
  Backspace: 8,
  Tab: 9,
  Enter: 13,
  Escape: 27,
  End: 35,
  Home: 36,
  ArrowLeft: 37,
  ArrowUp: 38,
  ArrowRight: 39,
  ArrowDown: 40,
  F2: 113,
  F4: 115,
};

const modifierBits: Readonly<Record<Modifier, number>> = { Control: 2, Shift: 8 };

/**
 * Even a headless Chromium loads parts of its window as web pages, and runs background services.
 * Together they can cost more than the page under test.
 */
const disabledFeatures = [
  'InitialWebUI',
  'MediaRouter',
  'OptimizationHints',
  'PreloadTopChromeWebUI',
  'SpareRendererForSitePerProcess',
  'Translate',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxPopup',
  'WebUIReloadButton',
];

/** The flags that every test starts Chromium with. */
export const headlessFlags: readonly string[] = [
  ...['--headless=new', '--no-sandbox', '--disable-gpu', '--no-first-run'],
  '--disable-background-networking',
  '--disable-component-extensions-with-background-pages',
  '--disable-component-update',
  `--disable-features=${disabledFeatures}`,
  '--remote-debugging-port=0',
];

export const chromium: BrowserType = {
  name: 'Chromium',
  // The headless shell has no window to draw, which saves a fifth of a test's CPU time.
  binaries: ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'],
  async start(binary, { folder, proxyPort, isDark }) {
    const flags = [
      ...headlessFlags,
      `--user-data-dir=${join(folder, 'profile')}`,
      `--proxy-server=127.0.0.1:${proxyPort}`,
      ...(isDark ? ['--force-dark-mode'] : []),
    ];
    const remote = await BrowserConnection.start(binary, [...flags, 'about:blank'], folder);
    await remote.send('Browser.setDownloadBehavior', { behavior: 'allow', downloadPath: folder });
    // The headless shell denies what a browser allows after a click.
    await remote.send('Browser.setPermission', {
      permission: { name: 'clipboard-write' },
      setting: 'granted',
    });
    const dialogs: DialogType[] = [];
    remote.on<{ type: DialogType }>('Page.javascriptDialogOpening', ({ type }, session) => {
      dialogs.push(type);
      remote.send('Page.handleJavaScriptDialog', { accept: true }, session).catch(() => {});
    });
    return { dialogs, openTab: () => openTab(remote), close: () => remote.quit('Browser.close') };
  },
};

interface EvaluateResponse {
  readonly result: { readonly value?: unknown; readonly objectId?: string };
  readonly exceptionDetails?: object;
}

async function openTab(remote: BrowserConnection): Promise<Tab> {
  const target = await remote.send<object>('Target.createTarget', { url: 'about:blank' });
  const attach = { ...target, flatten: true };
  const { sessionId } = await remote.send<{ sessionId: string }>('Target.attachToTarget', attach);
  const send = <T>(method: string, params?: object) => remote.send<T>(method, params, sessionId);
  await send('Page.enable');
  const resize: Tab['resize'] = (width, height) =>
    send('Emulation.setDeviceMetricsOverride', {
      width,
      height,
      deviceScaleFactor: 1,
      mobile: false,
    });
  const moveMouse: Tab['moveMouse'] = (x, y) =>
    send('Input.dispatchMouseEvent', { type: 'mouseMoved', x, y });
  await resize(viewport.width, viewport.height);
  return {
    resize,
    moveMouse,
    async clickAt(x, y) {
      await moveMouse(x, y);
      for (const type of ['mousePressed', 'mouseReleased'])
        await send('Input.dispatchMouseEvent', { type, x, y, button: 'left', clickCount: 1 });
    },
    async chooseFile(selector, path) {
      const expression = `document.querySelector(${JSON.stringify(selector)})`;
      const { result } = await send<EvaluateResponse>('Runtime.evaluate', { expression });
      await send('DOM.setFileInputFiles', { objectId: result.objectId, files: [path] });
    },
    emulateMedia: (features) =>
      send('Emulation.setEmulatedMedia', {
        features: Object.entries(features).map(([name, value]) => ({ name, value })),
      }),
    disableJavaScript: () => send('Emulation.setScriptExecutionDisabled', { value: true }),
    setLanguages: (acceptLanguage) =>
      send('Emulation.setUserAgentOverride', { userAgent: '', acceptLanguage }),
    goTo: (url) => send('Page.navigate', { url }),
    async evaluate(expression) {
      const options = { expression, returnByValue: true, awaitPromise: true };
      const { result, exceptionDetails } = await send<EvaluateResponse>(
        'Runtime.evaluate',
        options,
      );
      if (exceptionDetails) throw new Error(`${expression}: ${JSON.stringify(exceptionDetails)}`);
      return result.value;
    },
    async press(key, modifier) {
      for (const type of ['keyDown', 'keyUp'])
        await send('Input.dispatchKeyEvent', { type, ...describeKey(key, modifier) });
    },
    screenshot: async () =>
      Buffer.from((await send<{ data: string }>('Page.captureScreenshot')).data, 'base64'),
    close: () => remote.send('Target.closeTarget', target),
  };
}

function describeKey(key: string, modifier: Modifier | undefined): object {
  const letterCode = /^\w$/.test(key) ? key.toUpperCase().charCodeAt(0) : undefined;
  const event = { key, windowsVirtualKeyCode: keyCodes[key] ?? letterCode };
  if (modifier) return { ...event, modifiers: modifierBits[modifier] };
  return { ...event, text: key.length === 1 ? key : key === 'Enter' ? '\r' : undefined };
}
