import { type Line, span } from '../../../../text/index.ts';
import { beyondEdges } from '../../components/beyond-edges.ts';
import { bodyRows } from '../../components/layout.ts';
import { panel } from '../../components/panel.ts';
import { backKey, quitKey, suspendKey } from '../../input/app-keys.ts';
import type { MoveFacts } from '../../input/key-facts.ts';
import { textKeys } from '../../input/move-keys.ts';
import type { World } from '../../session/world.ts';
import { clampTop, edges, moveTop, visibleLines } from '../../text/page.ts';
import type { Screen } from '../screen.ts';
import type { HelpState } from './help-state.ts';

/** The help, which lies over the screen in front. */
export const helpScreen: Screen<HelpState, MoveFacts> = {
  kind: 'help',
  modes: {
    help: {
      title: 'Help',
      keys: [
        ...textKeys((state: HelpState, _, to) => ({
          state: { ...state, top: moveTop(to, state.top, state.page) },
        })),
        backKey,
        { keys: ['?'], does: 'Back', press: backKey.press },
        suspendKey,
        quitKey,
      ],
    },
  },
  mode: () => 'help',
  facts: ({ page, top }) => edges(page, top),
  picture: { header: () => [[], []], body: drawHelp },
};

function drawHelp({ page, top }: HelpState, { spoken, size }: World): Line[] {
  const first = clampTop(top, page);
  return panel({
    spoken,
    title: [span('Keys', 'strong')],
    ...beyondEdges(page, first, spoken),
    lines: visibleLines(page, first),
    width: size.columns,
    height: bodyRows(size),
    focused: true,
  });
}
