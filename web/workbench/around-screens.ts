// What the page shows and says of the screens: the strip below the panes, and the text for screen readers.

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

/** The whole text is laid out only when the screen has stood still for so long. */
const stillMs = 250;

/** Follows a session until the signal comes. */
export function surroundScreens(session: Session, focus: () => void, signal: AbortSignal): void {
  const news = new ScreenReaderWriter((text) => {
    if (element('terminal').contains(document.activeElement)) element('news').textContent = text;
  });
  let timer: ReturnType<typeof setTimeout> | undefined;
  let told: unknown;
  const show = () => {
    const state = session.current();
    showWays(session, focus);
    showVerdict(state, told !== state.lastVerdict);
    told = state.lastVerdict;
    clearTimeout(timer);
    timer = setTimeout(() => speak(getScreenReaderLines(state), news), stillMs);
  };
  show();
  signal.addEventListener('abort', session.subscribe(show));
  signal.addEventListener('abort', () => element('next').toggleAttribute('hidden', true));
  followFocus(session, signal);
}

/** A lesson is read better on its own page. */
function showWays(session: Session, focus: () => void): void {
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

/** A new verdict is told also if its words are those of the last one. */
function showVerdict(state: AppState, isNew: boolean): void {
  const text = describeVerdict(state);
  if (isNew) element('verdict').textContent = text;
  else setText(element('verdict'), text);
}

function setText(shown: HTMLElement, text: string): void {
  if (shown.textContent !== text) shown.textContent = text;
}

function speak(lines: readonly string[], news: ScreenReaderWriter): void {
  for (const writer of [news, new ScreenReaderWriter(showText)]) {
    writer.put(0, lines);
    writer.flush(lines.length);
  }
}

/** Lines that stay the same keep their element, so that a reader keeps its place. */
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

/** Tells the screens whether keys go into the file. During a click they are not told, so that its target stays in place. */
function followFocus(session: Session, signal: AbortSignal): void {
  let isPressed = false;
  const tell = () => {
    const isTyping = element('editor').contains(document.activeElement);
    if (!isPressed && isTyping !== !!session.current().context.isTyping)
      session.dispatch({ type: 'focus-moved', isTyping });
  };
  const press = (isDown: boolean) => () => {
    isPressed = isDown;
    setTimeout(tell);
  };
  const options = { signal, capture: true };
  addEventListener('mousedown', press(true), options);
  for (const type of ['mouseup', 'keydown']) addEventListener(type, press(false), options);
  for (const type of ['focusin', 'focusout'])
    addEventListener(type, () => setTimeout(tell), options);
  tell();
}
