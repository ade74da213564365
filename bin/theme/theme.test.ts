import { expect, it } from 'vitest';
import { line, span } from '../../text/line.ts';
import { paintLine } from '../tui/text/paint.ts';
import { detectTheme } from './theme.ts';

const xterm = { TERM: 'xterm-256color' };

it.each([
  [{ ...xterm }, 'neutral', 256],
  [{ ...xterm, NO_COLOR: '1' }, 'plain', 256],
  [{ ...xterm, NO_COLOR: '' }, 'neutral', 256],
  [{ ...xterm, FORCE_COLOR: '0' }, 'plain', 256],
  [{ ...xterm, COURSE_THEME: 'light' }, 'light', 256],
  [{ ...xterm, COURSE_THEME: 'safe' }, 'neutral', 256],
  [{ ...xterm, COURSE_THEME: 'light-safe' }, 'light', 256],
  [{ ...xterm, COLORFGBG: '15;0' }, 'neutral', 256],
  [{ ...xterm, COURSE_THEME: 'mauve' }, 'neutral', 256],
  [{ TERM: 'linux' }, 'neutral', 16],
  [{ TERM: 'dumb' }, 'plain', 16],
] as const)('%o selects the %s theme with %i colors', (env, name, depth) => {
  expect(detectTheme(env)).toMatchObject({ name, depth });
});

it.each([
  [{}, false],
  [{ LANG: 'C.UTF-8' }, false],
  [{ LANG: 'de_DE.utf8' }, false],
  [{ LANG: 'C' }, true],
  [{ LANG: 'C', LC_ALL: 'en_US.UTF-8' }, false],
  [{ LANG: 'C.UTF-8', COURSE_ASCII: '1' }, true],
  [{ LANG: 'C', COURSE_ASCII: '0' }, false],
  [{ TERM: 'dumb', LANG: 'C.UTF-8' }, true],
] as const)('%o selects ASCII-only output: %s', (env, ascii) => {
  expect(detectTheme({ ...xterm, ...env }).ascii).toBe(ascii);
});

it('writes no color codes when NO_COLOR is set', () => {
  const theme = detectTheme({ NO_COLOR: '1' });
  const texts = (['fail', 'selected', 'link', 'heading', 'pass'] as const).map((meaning) =>
    paintLine(line('x', meaning), theme),
  );
  expect(texts).toEqual(
    ['1', '7', '4', '1', ''].map((code) => (code ? `\u001b[${code}mx\u001b[0m` : 'x')),
  );
});

it('color-blind-safe themes use blue for pass and orange for fail', () => {
  for (const name of ['safe', 'dark-safe', 'light-safe']) {
    const { styles } = detectTheme({ ...xterm, COURSE_THEME: name });
    expect(styles.pass).toEqual(styles.accent);
    expect(styles.fail?.color?.[0]).toBe(166);
  }
});

it.each([
  [{}, 'light'],
  [{ COLORFGBG: '15;0' }, 'light'],
  [{ COURSE_THEME: 'safe' }, 'light'],
  [{ COURSE_THEME: 'dark' }, 'dark'],
  [{ NO_COLOR: '1' }, 'plain'],
])('%o selects the %s theme in a terminal that reports white', (env, name) => {
  expect(detectTheme({ ...xterm, ...env }, [255, 255, 255]).name).toBe(name);
});

it('uses basic color codes on 16-color terminals', () => {
  expect(paintLine(line('x', 'fail'), detectTheme({ TERM: 'linux' }))).toBe('\u001b[91mx\u001b[0m');
});

it('renders a link as a terminal hyperlink', () => {
  const text = paintLine(
    [{ ...span('docs'), href: 'https://etcd.io' }],
    detectTheme({ NO_COLOR: '1' }),
  );
  expect(text).toBe('\u001b]8;;https://etcd.io\u0007docs\u001b]8;;\u0007');
});

it("strips control characters, so learner output can't control the terminal", () => {
  const text = paintLine(line('a\u001b[2Jb\u0007c\u009bd'), detectTheme({ NO_COLOR: '1' }));
  expect(text).toBe('a[2Jbcd');
});
