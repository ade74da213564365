import {
  describeLostWorkspace,
  formatMinutes,
  type LostWorkspace,
  measurePathProgress,
} from '../../../../learner/index.ts';
import {
  centerLine,
  fitBlock,
  indentLines,
  type Line,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import { msg, plural, t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import { appKeys } from '../../input/app-keys.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { Screen } from '../screen.ts';
import type { FirstRunState } from './first-run-state.ts';

/** The first-launch screen, which says where the workspace will go and creates it on Enter. */
export const firstRunScreen: Screen<FirstRunState> = {
  kind: 'first-run',
  modes: {
    'first-run': {
      title: msg('First launch'),
      keys: [
        {
          keys: ['enter'],
          description: msg('Create the workspace'),
          footer: { rank: 1, label: msg('key::create') },
          press: (state) => ({ state, effects: [{ effect: 'create-workspace' }] }),
        },
        ...appKeys,
      ],
    },
    restore: {
      title: msg('Restore your workspace'),
      keys: [
        {
          keys: ['enter'],
          description: msg('Restore your workspace'),
          footer: { rank: 1, label: msg('key::restore') },
          press: (state) => ({
            state,
            effects: [{ effect: 'create-workspace', from: state.lost! }],
          }),
        },
        {
          keys: ['n'],
          description: msg('Start over in a new workspace'),
          footer: { rank: 1, label: msg('key::new workspace') },
          press: (state) => ({ state, effects: [{ effect: 'create-workspace' }] }),
        },
        ...appKeys,
      ],
    },
  },
  mode: ({ lost }) => (lost ? 'restore' : 'first-run'),
  keyContext: () => ({}),
  reducers: { 'create-workspace-failed': (state, { error }) => ({ ...state, error }) },
  view: { header: () => [[span('course', 'title')], []], status: drawStatus, body: drawBody },
};

function drawStatus(_: FirstRunState, { goalObstacle }: ScreenContext): Line {
  const text = t("You'll need kubectl later. To get it: npx course doctor");
  return goalObstacle() ? [span(text, 'note')] : [];
}

function drawBody(state: FirstRunState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  const width = Math.min(64, columns - 4);
  const text = textLines(state, context, width);
  const rows = bodyRows(context.size);
  const topPadding = Math.max(0, Math.floor((rows - text.length) / 2));
  const leftPadding = ' '.repeat(Math.floor((columns - width) / 2));
  const lines = [
    ...Array.from({ length: topPadding }, (): Line => []),
    ...indentLines(text, leftPadding),
  ];
  return fitBlock(lines, columns, rows);
}

function textLines(state: FirstRunState, context: ScreenContext, width: number): Line[] {
  const { lost, nearby = [], error } = state;
  return [
    ...(nearby.length > 0 ? nearbyLines(nearby, width) : []),
    ...(nearby.length > 0 || lost ? [] : welcomeLines(context, width)),
    ...(lost ? restoreLines(lost, width) : folderLines(context.workspace, width)),
    ...(error ? [[], ...wrapLine([span(error, 'fail')], width)] : []),
  ];
}

function nearbyLines(dirs: readonly string[], width: number): Line[] {
  const commands = dirs.flatMap((dir) =>
    wrapLine([span(`npx course launch --workspace ${dir}`, 'accent', 'strong')], width - 2),
  );
  return [
    ...wrapLine(
      [span(t('You already have a workspace. To open it, press q and run:'), 'title')],
      width,
    ),
    ...indentLines(commands, '  '),
    [],
  ];
}

function restoreLines(lost: LostWorkspace, width: number): Line[] {
  return [
    ...wrapLine(
      [span(t('Your earlier workspace in {dir} is gone.', { dir: lost.dir }), 'title')],
      width,
    ),
    [],
    ...wrapLine([span(describeLostWorkspace(lost))], width),
    [],
    ...wrapLine(
      [
        span(
          t(
            'Press Enter to restore it, or n to start over. You can still restore it later with: npx course init --restore',
          ),
        ),
      ],
      width,
    ),
  ];
}

function welcomeLines(context: ScreenContext, width: number): Line[] {
  const { parts, minutes } = measurePathProgress(context.outline, context.progress, true);
  return [
    centerLine([span(t('Build a small Kubernetes, and understand the real one.'), 'title')], width),
    [],
    ...wrapLine(
      [
        span(
          plural(
            'You write the components in TypeScript, and every save runs the tests. No cluster or Docker required. The core path builds {count} component in about {time}, and the first milestone fits in an evening.',
            'You write the components in TypeScript, and every save runs the tests. No cluster or Docker required. The core path builds {count} components in about {time}, and the first milestone fits in an evening.',
            parts,
            { time: formatMinutes(minutes) },
          ),
        ),
      ],
      width,
    ),
    [],
  ];
}

function folderLines(folder: string, width: number): Line[] {
  return [
    ...wrapLine([span(t('Your code needs a directory. Press Enter to create this one:'))], width),
    [],
    ...indentLines(wrapLine([span(folder, 'accent', 'strong')], width - 2), '  '),
    [],
    ...wrapLine(
      [
        span(
          t(
            "It will hold one file per exercise, plus your progress. Existing files won't be changed.",
          ),
        ),
      ],
      width,
    ),
    [],
    ...wrapLine([span(t('To use a different directory, press q and run:'), 'muted')], width),
    [span('  npx course init DIR', 'muted')],
  ];
}
