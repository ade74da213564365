import { type ReactNode, useContext, useLayoutEffect } from 'react';
import { FrameBufferContext } from './frame-buffer.ts';

/** Displays a frame that is `rows` tall, once all of its children have been drawn. */
export function FrameRoot({
  rows,
  children,
}: {
  readonly rows: number;
  readonly children: ReactNode;
}) {
  const frameBuffer = useContext(FrameBufferContext);
  useLayoutEffect(() => {
    frameBuffer.flush(rows);
  });
  return <>{children}</>;
}
