import { useInput } from 'ink';
import { useSyncExternalStore } from 'react';
import { drawFrame } from './app-frame.ts';
import { type AppState, getActiveMode } from './app-state.ts';
import { type FrameBuffer, FrameBufferContext } from './components/frame-buffer.ts';
import { FrameRoot } from './components/frame-root.tsx';
import { Lines, ThemeContext } from './components/lines.tsx';
import type { Gesture } from './input/gesture.ts';
import { keyNames } from './input/key-names.ts';
import type { Theme } from './theme.ts';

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
  return (
    <ThemeContext.Provider value={theme}>
      <FrameBufferContext.Provider value={frameBuffer}>
        <FrameView state={state} />
      </FrameBufferContext.Provider>
    </ThemeContext.Provider>
  );
}

function FrameView({ state }: { readonly state: AppState }) {
  const { rows, parts } = drawFrame(state);
  return (
    <FrameRoot rows={rows}>
      {parts.map(({ top, lines }) => (
        <Lines key={top} top={top} lines={lines} />
      ))}
    </FrameRoot>
  );
}
