import { EventEmitter } from 'node:events';
import { fileURLToPath } from 'node:url';
import { FitAddon } from '@xterm/addon-fit';
import { type ITheme, Terminal } from '@xterm/xterm';
import { linesPerWheelNotch, minTerminalSize } from '../../bin/index.ts';
import { element } from './frame.ts';
import { workbenchMessages } from './wording.ts';

const fontSizes = { normal: 13.5, min: 6 };

/** Matches when the user prefers a dark color scheme. */
export const darkScheme = matchMedia('(prefers-color-scheme: dark)');

/**
 * Opens an xterm.js terminal and connects it to a fake `process.stdin` and `process.stdout`, so
 * that the course's terminal UI can run in the page. Clicking a file link calls `openFile`.
 */
export function openTerminal(openFile: (path: string) => void): Terminal {
  const activate = (_: MouseEvent, url: string) => {
    if (url.startsWith('file:')) openFile(fileURLToPath(url));
    else if (/^https?:/.test(url)) open(url, '_blank', 'noopener');
  };
  const terminal = new Terminal({
    fontFamily: readStyle('--mono'),
    minimumContrastRatio: 4.6,
    scrollback: 0,
    macOptionClickForcesSelection: true,
    theme: readTheme(),
    linkHandler: { activate, allowNonHttpProtocols: true },
  });
  darkScheme.addEventListener('change', () => {
    terminal.options.theme = readTheme();
  });
  terminal.attachCustomKeyEventHandler((event) => !isForBrowser(event, terminal.hasSelection()));
  fillPane(terminal, element('terminal'));
  connectProcess(terminal);
  connectTouch(terminal);
  terminal.focus();
  return terminal;
}

/** Shows a message until the user presses Enter or clicks. */
export function waitForEnter(terminal: Terminal, text: string): Promise<void> {
  terminal.write(`\u001b[2J\u001b[H\r\n ${text}`);
  return new Promise((resolve) => {
    const finish = () => {
      listener.dispose();
      terminal.element!.onmousedown = null;
      resolve();
    };
    const listener = terminal.onData((keys) => keys === '\r' && finish());
    terminal.element!.onmousedown = finish;
  });
}

/**
 * Returns whether to leave a shortcut, such as reload, find, copy or zoom, to the browser. The UI
 * only gets the Ctrl keys listed in its help.
 */
function isForBrowser({ key, ctrlKey, altKey, metaKey }: KeyboardEvent, canCopy: boolean): boolean {
  // Windows reports AltGr as Ctrl+Alt.
  if (ctrlKey && altKey) return false;
  if (ctrlKey && key === 'c') return canCopy;
  return metaKey || /^F\d+$/.test(key) || (ctrlKey && !/^[bdpuz]$/.test(key));
}

function fillPane(terminal: Terminal, pane: HTMLElement): void {
  const fit = new FitAddon();
  terminal.loadAddon(fit);
  pane.replaceChildren();
  terminal.open(pane);
  const hasRoom = () => {
    const { cols = 0, rows = 0 } = fit.proposeDimensions() ?? {};
    return cols >= minTerminalSize.columns && rows >= minTerminalSize.rows;
  };
  // Users can't enlarge the pane like a window, so shrink the font until the UI fits.
  const fill = () => {
    terminal.options.fontSize = fontSizes.normal;
    while (!hasRoom() && terminal.options.fontSize > fontSizes.min)
      terminal.options.fontSize -= 0.25;
    fit.fit();
  };
  fill();
  new ResizeObserver(fill).observe(pane);
}

/**
 * Makes swipes scroll by sending the escape sequence for a mouse wheel (64 is up, 65 is down), and
 * stops taps from opening the on-screen keyboard.
 */
function connectTouch(terminal: Terminal): void {
  const pane = element('terminal');
  terminal.textarea!.ariaLabel = workbenchMessages.terminal;
  if (matchMedia('(pointer: coarse)').matches) terminal.textarea!.inputMode = 'none';
  let lastY = 0;
  pane.addEventListener('touchstart', ({ touches }) => (lastY = touches[0]!.clientY), true);
  const scroll = ({ touches }: TouchEvent) => {
    const moved = lastY - touches[0]!.clientY;
    if (Math.abs(moved) < (linesPerWheelNotch * pane.clientHeight) / terminal.rows) return;
    lastY -= moved;
    terminal.input(`\u001b[<${moved > 0 ? 65 : 64};5;5M`);
  };
  pane.addEventListener('touchmove', scroll, true);
}

function connectProcess(terminal: Terminal): void {
  const inputQueue: string[] = [];
  const noopMethods = ['setRawMode', 'setEncoding', 'ref', 'unref', 'pause'];
  const stdin = Object.assign(
    new EventEmitter(),
    { isTTY: true, read: () => inputQueue.shift() ?? null },
    Object.fromEntries(noopMethods.map((method) => [method, () => {}])),
  );
  const stdout = Object.assign(new EventEmitter(), {
    write: (text: string) => terminal.write(text),
    getWindowSize: () => [terminal.cols, terminal.rows],
  });
  terminal.onData((keys) => {
    // Drop focus events, so that the click that moves focus here from the editor still counts as a
    // click.
    const isFocusEvent = keys === '\u001b[I' || keys === '\u001b[O';
    if (isFocusEvent || stdin.listenerCount('readable') === 0) return;
    inputQueue.push(keys);
    stdin.emit('readable');
  });
  terminal.onResize(() => stdout.emit('resize'));
  Object.assign(process, { stdin, stdout, stderr: stdout });
  process.env.TERM = 'xterm-256color';
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) process.env.REDUCED_MOTION = '1';
}

function readTheme(): ITheme {
  return {
    background: readStyle('--pane'),
    foreground: readStyle('--text'),
    cursor: readStyle('--text'),
    selectionBackground: readStyle('--selected'),
  };
}

function readStyle(name: string): string {
  return getComputedStyle(document.body).getPropertyValue(name).trim();
}
