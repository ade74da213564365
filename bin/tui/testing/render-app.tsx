import { onTestFinished } from 'vitest';
import { detectTheme } from '../../theme/theme.ts';
import { App } from '../app.tsx';
import { createFixturePorts, type FixtureOptions, type FixturePorts } from '../fixture/ports.ts';
import type { Size } from '../session/screen-context.ts';
import { Session } from '../session/session.ts';
import { mount } from '../terminal/mount.ts';
import { fakeKeyboard } from './fake-keyboard.ts';
import {
  createRecordingFrameBuffer,
  stripStyles,
  waitForRender,
} from './recording-frame-buffer.ts';

/**
 * The app running without a terminal. Tests inspect its frames, and its side effects through the
 * fixture ports.
 */
export interface TestApp {
  readonly ports: FixturePorts;
  readonly session: Session;
  /** Waits for pending renders and returns the frame as plain text. */
  lastFrame(): Promise<string>;
  /** Presses keys, named as in the keymaps. */
  press(...keys: string[]): void;
  /** Presses keys one at a time, letting each key's effects finish, and returns the frame. */
  pressSlowly(...keys: string[]): Promise<string>;
  /** Sends raw bytes, as a terminal would. */
  type(bytes: string): void;
  resize(size: Size): void;
  /** Returns the number of frames rendered so far. */
  frameCount(): number;
  quitCount(): number;
}

export const narrow: Size = { columns: 60, rows: 20 };
export const small: Size = { columns: 80, rows: 24 };
export const large: Size = { columns: 120, rows: 40 };

/** The three sizes, with the names that they have in golden files. */
export const sizes = [
  ['60x20', narrow],
  ['80x24', small],
  ['120x40', large],
] as const;

/** Renders the fixture course in a fake terminal of the given size, until the test ends. */
export function renderApp(
  options: FixtureOptions = {},
  size: Size = small,
  screenReader = false,
  env: Readonly<Record<string, string>> = {},
): TestApp {
  const ports = createFixturePorts(options);
  const terminalCalls: string[] = [];
  const terminal = {
    handOver: (use: () => Promise<void>) => use(),
    suspend: async () => void terminalCalls.push('suspend'),
    quit: () => void terminalCalls.push('quit'),
  };
  const session = new Session(ports, terminal, {
    size,
    showBackticks: screenReader,
    screenReader,
    reducedMotion: screenReader || env.REDUCED_MOTION === '1',
  });
  const frameBuffer = createRecordingFrameBuffer();
  const keyboard = fakeKeyboard();
  const instance = mount(
    <App
      source={session}
      theme={detectTheme({ NO_COLOR: '1', ...env })}
      frameBuffer={frameBuffer}
    />,
    keyboard.stdin,
  );
  onTestFinished(() => instance.unmount());
  session.start();
  const lastFrame = async () => {
    await waitForRender();
    return stripStyles(frameBuffer.frames.at(-1) ?? '');
  };
  return {
    ports,
    session,
    lastFrame,
    press: (...keys) => {
      for (const key of keys) session.press(key);
    },
    pressSlowly: async (...keys) => {
      for (const key of keys) {
        session.press(key);
        await waitForRender();
      }
      return lastFrame();
    },
    type: keyboard.type,
    resize: (newSize) => session.dispatch({ type: 'resized', size: newSize }),
    frameCount: () => frameBuffer.frames.length,
    quitCount: () => terminalCalls.length,
  };
}
