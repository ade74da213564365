import { createContext, useContext, useLayoutEffect } from 'react';
import type { Line } from '../../../text/index.ts';
import { paintLine } from '../text/paint.ts';
import { detectTheme, type Theme } from '../theme.ts';
import { FrameBufferContext } from './frame-buffer.ts';

/** Provides the theme to everything that is rendered. */
export const ThemeContext = createContext<Theme>(detectTheme({ NO_COLOR: '1' }));

interface LinesProps {
  /** The 0-based row of the first line. */
  readonly top: number;
  /** Lines that are already fitted to their final width. */
  readonly lines: readonly Line[];
}

/** Writes styled lines to the frame buffer. */
export function Lines({ top, lines }: LinesProps) {
  const theme = useContext(ThemeContext);
  const frameBuffer = useContext(FrameBufferContext);
  const painted = lines.map((spans) => paintLine(spans, theme));
  useLayoutEffect(() => {
    frameBuffer.put(top, painted);
  });
  return null;
}
