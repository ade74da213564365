import { EventEmitter } from 'node:events';
import { fileURLToPath } from 'node:url';
import { FitAddon } from '@xterm/addon-fit';
import { type ITheme, Terminal } from '@xterm/xterm';
import { linesPerWheelNotch, minTerminalSize } from '../../bin/index.ts';
import { element } from './frame.ts';
import { words } from './wording.ts';

const fontSizes = { usual: 13.5, least: 6 };

/** Does the computer ask for dark colors? */
export const darkScheme = matchMedia('(prefers-color-scheme: dark)');

/** Opens a terminal, and makes it the standard input and output. A click on a link to a file calls `openFile`. */
export function openTerminal(openFile: (path: string) => void): Terminal {
  const activate = (_: MouseEvent, address: string) => {
    if (address.startsWith('file:')) openFile(fileURLToPath(address));
    else if (/^https?:/.test(address)) open(address, '_blank', 'noopener');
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

/** Shows a text until Enter is pressed, or a click comes. */
export function waitForEnter(terminal: Terminal, text: string): Promise<void> {
  terminal.write(`\u001b[2J\u001b[H\r\n ${text}`);
  return new Promise((resolve) => {
    const end = () => {
      listener.dispose();
      terminal.element!.onmousedown = null;
      resolve();
    };
    const listener = terminal.onData((keys) => keys === '\r' && end());
    terminal.element!.onmousedown = end;
  });
}

/** Reload, find, copy, zoom and the like stay the browser's. The screens get only the keys with Ctrl that their help names. */
function isForBrowser({ key, ctrlKey, altKey, metaKey }: KeyboardEvent, canCopy: boolean): boolean {
  // Windows reports AltGr as both.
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
  // A pane cannot be enlarged as a window can, so the letters give way.
  const fill = () => {
    terminal.options.fontSize = fontSizes.usual;
    while (!hasRoom() && terminal.options.fontSize > fontSizes.least)
      terminal.options.fontSize -= 0.25;
    fit.fit();
  };
  fill();
  new ResizeObserver(fill).observe(pane);
}

/** A finger scrolls as the wheel does, and a tap opens no keyboard over the text. */
function connectTouch(terminal: Terminal): void {
  const pane = element('terminal');
  terminal.textarea!.ariaLabel = words.terminal;
  if (matchMedia('(pointer: coarse)').matches) terminal.textarea!.inputMode = 'none';
  let from = 0;
  pane.addEventListener('touchstart', ({ touches }) => (from = touches[0]!.clientY), true);
  const scroll = ({ touches }: TouchEvent) => {
    const moved = from - touches[0]!.clientY;
    if (Math.abs(moved) < (linesPerWheelNotch * pane.clientHeight) / terminal.rows) return;
    from -= moved;
    terminal.input(`\u001b[<${moved > 0 ? 65 : 64};5;5M`);
  };
  pane.addEventListener('touchmove', scroll, true);
}

function connectProcess(terminal: Terminal): void {
  const typed: string[] = [];
  const unused = ['setRawMode', 'setEncoding', 'ref', 'unref', 'pause'];
  const stdin = Object.assign(
    new EventEmitter(),
    { isTTY: true, read: () => typed.shift() ?? null },
    Object.fromEntries(unused.map((method) => [method, () => {}])),
  );
  const stdout = Object.assign(new EventEmitter(), {
    write: (text: string) => terminal.write(text),
    getWindowSize: () => [terminal.cols, terminal.rows],
  });
  terminal.onData((keys) => {
    // In a page, the click that brings the focus from the editor counts as a click.
    const tellsFocus = keys === '\u001b[I' || keys === '\u001b[O';
    if (tellsFocus || stdin.listenerCount('readable') === 0) return;
    typed.push(keys);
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
