// Keeps the page around the terminal in sync with it: the bar below the panes, and the text for
// screen readers.

import type { Session } from '../../bin/index.ts';
import {
  type AppState,
  describeVerdict,
  findNextStep,
  frontScreen,
  getScreenReaderLines,
  ScreenReaderWriter,
} from '../../bin/index.ts';
import { lessonAddress } from '../frame/addresses.ts';
import { pageUrl } from '../frame/site-url.ts';
import { translate } from '../frame/translate.ts';
import { element } from './frame.ts';

/** The screen reader text is only updated once the screen has been idle for this long. */
const idleMs = 250;

/** Mirrors a session's state to the page until `signal` is aborted. */
export function syncPageWithSession(
  session: Session,
  focus: () => void,
  signal: AbortSignal,
): void {
  const announcer = new ScreenReaderWriter((text) => {
    if (element('terminal').contains(document.activeElement)) element('news').textContent = text;
  });
  let timer: ReturnType<typeof setTimeout> | undefined;
  let announcedVerdict: unknown;
  const show = () => {
    const state = session.current();
    updateNavigation(session, focus);
    showVerdict(state, announcedVerdict !== state.lastVerdict);
    announcedVerdict = state.lastVerdict;
    clearTimeout(timer);
    timer = setTimeout(() => updateScreenReader(getScreenReaderLines(state), announcer), idleMs);
  };
  show();
  signal.addEventListener('abort', session.subscribe(show));
  signal.addEventListener('abort', () => element('next').toggleAttribute('hidden', true));
  trackEditorFocus(session, signal);
}

/**
 * Updates the Next button and the lesson link. Lessons open on their own page, where they're easier
 * to read.
 */
function updateNavigation(session: Session, focus: () => void): void {
  const front = frontScreen(session.current());
  const page = element<HTMLAnchorElement>('lesson-page');
  page.hidden = front.kind !== 'lesson';
  if (!page.hidden) page.href = pageUrl(lessonAddress(front.id!));
  const next = findNextStep(session.current());
  const button = element('next');
  button.hidden = !next;
  if (!next) return;
  setText(button, translate('controls.next', { title: next.title }));
  button.onclick = () => {
    const { kind, id } = next.screen;
    if (kind === 'lesson') return location.assign(pageUrl(lessonAddress(id!)));
    focus();
    for (const key of next.keys) session.press(key);
  };
}

/** Updates the verdict's live region. A new verdict is announced even if its text is unchanged. */
function showVerdict(state: AppState, isNew: boolean): void {
  const text = describeVerdict(state);
  if (isNew) element('verdict').textContent = text;
  else setText(element('verdict'), text);
}

function setText(target: HTMLElement, text: string): void {
  if (target.textContent !== text) target.textContent = text;
}

function updateScreenReader(lines: readonly string[], announcer: ScreenReaderWriter): void {
  for (const writer of [announcer, new ScreenReaderWriter(showText)]) {
    writer.put(0, lines);
    writer.flush(lines.length);
  }
}

/** Reuses the elements of unchanged lines, so that a screen reader keeps its position. */
function showText(text: string): void {
  const host = element('screen-text');
  const lines = text.trimEnd().split('\n');
  while (host.children.length > lines.length) host.lastChild!.remove();
  for (const [row, line] of lines.entries())
    setText(
      (host.children[row] ?? host.appendChild(document.createElement('p'))) as HTMLElement,
      line,
    );
}

/**
 * Tells the terminal UI whether the editor has focus. Updates wait until a click ends, so that its
 * target doesn't move.
 */
function trackEditorFocus(session: Session, signal: AbortSignal): void {
  let isPressed = false;
  const reportFocus = () => {
    const isTyping = element('editor').contains(document.activeElement);
    if (!isPressed && isTyping !== !!session.current().context.isTyping)
      session.dispatch({ type: 'focus-moved', isTyping });
  };
  const press = (isDown: boolean) => () => {
    isPressed = isDown;
    setTimeout(reportFocus);
  };
  const options = { signal, capture: true };
  addEventListener('mousedown', press(true), options);
  for (const type of ['mouseup', 'keydown']) addEventListener(type, press(false), options);
  for (const type of ['focusin', 'focusout'])
    addEventListener(type, () => setTimeout(reportFocus), options);
  reportFocus();
}
