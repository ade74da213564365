import { useInput } from 'ink';
import { useLayoutEffect, useSyncExternalStore } from 'react';
import type { Theme } from '../theme/theme.ts';
import { drawFrame } from './app-frame.ts';
import { type AppState, getActiveMode } from './app-state.ts';
import type { FrameBuffer } from './components/frame-buffer.ts';
import type { Gesture } from './input/gesture.ts';
import { keyNames } from './input/key-names.ts';
import { paintLine } from './text/paint.ts';

/** The store that the app renders from and sends its input to. */
export interface AppSource {
  subscribe(onChange: () => void): () => void;
  current(): AppState;
  press(key: string): void;
  gesture(gesture: Gesture): void;
}

export interface AppProps {
  readonly source: AppSource;
  readonly theme: Theme;
  readonly frameBuffer: FrameBuffer;
}

/** The root component, which draws the screens and handles key presses. */
export function App({ source, theme, frameBuffer }: AppProps) {
  const state = useSyncExternalStore(source.subscribe, source.current);
  useInput((input, key) => {
    for (const name of keyNames(input, key)) {
      source.press(name);
      // A paste can arrive as key presses. If one of its letters opens a confirmation, the rest
      // must not answer it.
      if (getActiveMode(source.current()) === 'confirm') break;
    }
  });
  const frame = drawFrame(state).map((line) => paintLine(line, theme));
  useLayoutEffect(() => frameBuffer.draw(frame));
  return null;
}
