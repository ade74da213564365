import { type Line, span } from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import { panel } from '../../components/panel.ts';
import { scrollIndicators } from '../../components/scroll-indicators.ts';
import { backKey, quitKey, suspendKey } from '../../input/app-keys.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import { pagerKeys } from '../../input/move-keys.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { moveTop, scrollEdges, visibleLines } from '../../text/page.ts';
import type { Screen } from '../screen.ts';
import type { HelpState } from './help-state.ts';

/** The help, shown on top of the current screen. */
export const helpScreen: Screen<HelpState, MoveKeyContext> = {
  kind: 'help',
  modes: {
    help: {
      title: msg('Help'),
      keys: [
        ...pagerKeys((state: HelpState, _, to) => ({
          state: { ...state, top: moveTop(to, state.top, state.page) },
        })),
        backKey,
        { keys: ['?'], description: msg('Back'), press: backKey.press },
        suspendKey,
        quitKey,
      ],
    },
  },
  mode: () => 'help',
  keyContext: ({ page, top }) => scrollEdges(page, top),
  view: { header: () => [[], []], body: drawHelp },
};

function drawHelp({ page, top }: HelpState, { screenReader, size }: ScreenContext): Line[] {
  return panel({
    screenReader,
    title: [span(t('Keys'), 'strong')],
    ...scrollIndicators(page, top, screenReader),
    lines: visibleLines(page, top),
    width: size.columns,
    height: bodyRows(size),
    focused: true,
  });
}
