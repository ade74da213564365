import { render } from 'ink';
import { App } from '../app.tsx';
import type { AppState } from '../app-state.ts';
import { Store } from '../session/store.ts';
import { detectTheme } from '../theme.ts';
import { fakeKeyboard } from './fake-keyboard.ts';
import { createRecordingFrameBuffer, waitForRender } from './recording-frame-buffer.ts';

/**
 * Mounts the app without a session, so that a test can render arbitrary states, including their
 * styles.
 */
export function createStateRenderer(initialState: AppState) {
  const store = new Store(initialState);
  const frameBuffer = createRecordingFrameBuffer(initialState.context.size);
  const source = {
    subscribe: store.subscribe,
    current: store.current,
    press: () => {},
    gesture: () => {},
  };
  const { unmount } = render(
    <App source={source} theme={detectTheme({})} frameBuffer={frameBuffer} />,
    {
      stdin: fakeKeyboard().stdin,
      stdout: frameBuffer.stdout,
      debug: true,
      exitOnCtrlC: false,
      patchConsole: false,
    },
  );
  return {
    render: async (state: AppState) => {
      store.set(state);
      await waitForRender();
      return frameBuffer.frames.at(-1) ?? '';
    },
    unmount,
  };
}
