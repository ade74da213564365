import { render } from 'ink';
import { App } from '../app.tsx';
import { type FixtureFacts, type FixturePorts, fixturePorts } from '../fixture/ports.ts';
import type { Size } from '../session/screen-context.ts';
import { Session } from '../session/session.ts';
import { detectTheme } from '../theme.ts';
import { fakeKeyboard } from './fake-keyboard.ts';
import { letters, makeKeepingPaper, waitForDrawing } from './keeping-paper.ts';

/** The course on a stage without a terminal: what a person would see, and what happens outside. */
export interface TestApp {
  readonly ports: FixturePorts;
  readonly session: Session;
  /** The picture once everything that is known is drawn, letters only. */
  lastFrame(): Promise<string>;
  /** Presses keys, named as the table of keys names them. */
  press(...keys: string[]): void;
  /** Sends bytes as a terminal does. */
  type(bytes: string): void;
  resize(size: Size): void;
  /** How many pictures were drawn so far. */
  frameCount(): number;
  quitCount(): number;
  unmount(): void;
}

export const narrow: Size = { columns: 60, rows: 20 };
export const small: Size = { columns: 80, rows: 24 };
export const large: Size = { columns: 120, rows: 40 };

/** Opens the fixture course in a terminal of this size. */
export function renderApp(
  facts: FixtureFacts = {},
  size: Size = small,
  spoken = false,
  env: Readonly<Record<string, string>> = {},
): TestApp {
  const ports = fixturePorts(facts);
  const quits: string[] = [];
  const terminal = {
    handOver: (use: () => Promise<void>) => use(),
    suspend: async () => void quits.push('suspend'),
    quit: () => void quits.push('quit'),
  };
  const session = new Session(ports, terminal, {
    size,
    ticks: spoken,
    spoken,
    reducedMotion: env.REDUCED_MOTION === '1',
  });
  const paper = makeKeepingPaper(size);
  const keyboard = fakeKeyboard();
  const instance = render(
    <App source={session} theme={detectTheme({ NO_COLOR: '1', ...env })} paper={paper} />,
    {
      stdin: keyboard.stdin,
      stdout: paper.stdout,
      debug: true,
      exitOnCtrlC: false,
      patchConsole: false,
    },
  );
  session.start();
  return {
    ports,
    session,
    lastFrame: async () => {
      await waitForDrawing();
      return letters(paper.pictures.at(-1) ?? '');
    },
    press: (...keys) => {
      for (const key of keys) session.press(key);
    },
    type: keyboard.type,
    resize: (changed) => {
      paper.stdout.columns = changed.columns;
      session.dispatch({ type: 'resized', size: changed });
    },
    frameCount: () => paper.pictures.length,
    quitCount: () => quits.length,
    unmount: () => instance.unmount(),
  };
}
