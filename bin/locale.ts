import { isWindows } from '../platform/index.ts';
import { isAsciiOnly } from './theme/theme.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Lists the locale's language tags, most preferred first, using gettext's precedence. Windows sets
 * no locale variables, so there it uses the system locale.
 */
export function listLocaleTags(
  env: Environment,
  getFallbackLocale = isWindows ? getSystemLocale : undefined,
): string[] {
  const locale = env.LC_ALL || env.LC_MESSAGES || env.LANG || getFallbackLocale?.() || 'C';
  if (locale === 'C' || locale === 'POSIX') return [];
  return env.LANGUAGE ? env.LANGUAGE.split(':') : [locale];
}

function getSystemLocale(): string {
  return new Intl.DateTimeFormat().resolvedOptions().locale;
}

/**
 * Returns the reason why the terminal can't display a translation, or undefined if it can.
 * COURSE_ASCII=0 overrides the detection.
 */
export function findCharsetLimitation(env: Environment): string | undefined {
  if (env.COURSE_ASCII === '0') return undefined;
  if (isAsciiOnly(env)) return env.COURSE_ASCII ? 'COURSE_ASCII is set' : "the locale isn't UTF-8";
  if (env.TERM === 'linux') return 'the Linux console has a limited character set';
  return env.TERM === 'dumb' && env.ACCESSIBLE === '1'
    ? 'TERM=dumb is limited to ASCII'
    : undefined;
}
