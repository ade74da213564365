import { centerLine, fitBlock, type Line, span, wrapLine } from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { minTerminalSize } from '../../components/layout.ts';
import { quitKey, suspendKey } from '../../input/app-keys.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { Screen } from '../screen.ts';
import type { ScreenState } from '../screen-state.ts';

export const tooSmallState: ScreenState = { kind: 'too-small' };

/** Replaces every other screen with a request to resize while the terminal is too small. */
export const tooSmallScreen: Screen = {
  kind: 'too-small',
  modes: {
    'too-small': {
      title: msg('Terminal too small'),
      ignoresUnboundKeys: true,
      keys: [suspendKey, quitKey],
    },
  },
  mode: () => 'too-small',
  keyContext: () => ({}),
  view: { header: () => [[], []], body: drawMessage },
};

function drawMessage(_: ScreenState, { size }: ScreenContext): Line[] {
  const text = t('This terminal is {size}. Resize it to at least {minimum}, or press q to quit.', {
    size: `${size.columns}×${size.rows}`,
    minimum: `${minTerminalSize.columns}×${minTerminalSize.rows}`,
  });
  const rows = Math.max(1, size.rows - 1);
  const lines = wrapLine([span(text)], Math.max(10, size.columns - 4)).map((row) =>
    centerLine(row, size.columns),
  );
  const topPadding = Math.max(0, Math.floor((rows - lines.length) / 2));
  return fitBlock([...Array.from({ length: topPadding }, () => []), ...lines], size.columns, rows);
}
