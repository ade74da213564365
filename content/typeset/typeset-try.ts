import { type Line, plainText, span } from '../../text/index.ts';
import type { TryStep } from '../lesson.ts';
import { phrase } from '../wording.ts';
import { breakCommand } from './break-command.ts';
import type { Setting } from './setting.ts';
import { typesetCode } from './typeset-code.ts';
import { typesetText } from './typeset-text.ts';

/** Commands for the reader's own cluster, each with what it shows, and how to get a shell for them. */
export function typesetTry(steps: readonly TryStep[], setting: Setting): Line[] {
  const rows = showLate(steps).flatMap(({ command, shows }) => [
    ...typesetCommand(command, setting),
    ...(shows.length > 0 ? typesetCode(shows.join('\n'), 'text', plain(setting)) : []),
  ]);
  return [...typesetCaption(setting), ...rows];
}

/** A text that names a command of the course tells a reader without a shell where it works. */
export function noteCommands(text: Line, { noShell }: Setting): Line {
  const isNoted = noShell && plainText(text).includes('npx course');
  return isNoted ? [...text, span(needsInstall, 'muted')] : text;
}

function typesetCaption(setting: Setting): Line[] {
  if (setting.noShell) return typesetText([span(onlyShown, 'accent')], setting);
  return [
    ...typesetText(
      [
        span(phrase('Try it on your cluster.', setting.wording), 'accent'),
        span(phrase(openShell, setting.wording)),
      ],
      setting,
    ),
    ...typesetCommand([setting.cd?.(), shell].filter(Boolean).join(' && '), setting),
  ];
}

const needsInstall = ' (Commands require the installed course.)';
const onlyShown = "Here's what you would run and see in the installed course.";
const openShell = ' The first command opens a cluster shell.';
const shell = 'npx course cluster shell';

/** A command in the background speaks while others are typed, so what it shows stands below the last one. */
export function showLate(steps: readonly TryStep[]): TryStep[] {
  const isLate = ({ command }: TryStep) => command.endsWith('&');
  const late = steps.filter(isLate).flatMap(({ shows }) => shows);
  const others = steps.map((step) => (isLate(step) ? { ...step, shows: [] } : step));
  const last = others.at(-1)!;
  return [...others.slice(0, -1), { ...last, shows: [...last.shows, ...late] }];
}

/** On a screen no bar stands before it: people would copy the bar of a second row. */
function typesetCommand(command: string, setting: Setting): Line[] {
  const { width, commandWidth = width, printed, spoken } = setting;
  const prompt = span('$ ', 'muted');
  const room = commandWidth - prompt.text.length;
  const rows = breakCommand(command, room);
  // A word that is wider than the screen must be seen whole, even if it cannot be copied.
  if (printed || spoken || rows.some((row) => row.length > room)) {
    const highlight = () => [[prompt, span(command, 'strong')]];
    return typesetCode(command, 'text', { ...setting, highlight });
  }
  return rows.map((row, index) => [index === 0 ? prompt : span('  '), span(row, 'strong')]);
}

function plain(setting: Setting): Setting {
  return { ...setting, highlight: null };
}
