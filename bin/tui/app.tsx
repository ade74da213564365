import { useInput } from 'ink';
import { useSyncExternalStore } from 'react';
import { drawFrame } from './app-frame.ts';
import { type AppState, modeOf } from './app-state.ts';
import { type FrameBuffer, FrameBufferContext } from './components/frame-buffer.ts';
import { FrameRoot } from './components/frame-root.tsx';
import { Lines, ThemeContext } from './components/lines.tsx';
import type { Gesture } from './input/gesture.ts';
import { keyNames } from './input/key-names.ts';
import type { Theme } from './theme.ts';

/** What the app is drawn from: a state that tells when it changes, and takes keys and gestures. */
export interface AppSource {
  subscribe(changed: () => void): () => void;
  current(): AppState;
  press(key: string): void;
  gesture(gesture: Gesture): void;
}

export interface AppProps {
  readonly source: AppSource;
  readonly theme: Theme;
  readonly paper: FrameBuffer;
}

/** Draws the screens and listens to the keys. */
export function App({ source, theme, paper }: AppProps) {
  const state = useSyncExternalStore(source.subscribe, source.current);
  useInput((input, key) => {
    for (const name of keyNames(input, key)) {
      source.press(name);
      // Where a paste comes as keys, a word must not answer the question that one of its letters has opened.
      if (modeOf(source.current()) === 'confirm') break;
    }
  });
  return (
    <ThemeContext.Provider value={theme}>
      <FrameBufferContext.Provider value={paper}>
        <Picture state={state} />
      </FrameBufferContext.Provider>
    </ThemeContext.Provider>
  );
}

function Picture({ state }: { readonly state: AppState }) {
  const { rows, parts } = drawFrame(state);
  return (
    <FrameRoot rows={rows}>
      {parts.map(({ top, lines }) => (
        <Lines key={top} top={top} lines={lines} />
      ))}
    </FrameRoot>
  );
}
