import { isWindows } from '../platform/index.ts';
import { knowsOnlyAscii } from './terminal.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** The languages that the locale asks for, the best first, in the order of gettext. Windows sets no variables, so its system is asked. */
export function listLocaleTags(
  env: Environment,
  askSystem = isWindows ? systemLocale : undefined,
): string[] {
  const locale = env.LC_ALL || env.LC_MESSAGES || env.LANG || askSystem?.() || 'C';
  if (locale === 'C' || locale === 'POSIX') return [];
  return env.LANGUAGE ? env.LANGUAGE.split(':') : [locale];
}

function systemLocale(): string {
  return new Intl.DateTimeFormat().resolvedOptions().locale;
}

/** Why the terminal cannot show a translation; undefined where it can. COURSE_ASCII=0 says that it can. */
export function findScriptTrouble(env: Environment): string | undefined {
  if (env.COURSE_ASCII === '0') return undefined;
  if (knowsOnlyAscii(env))
    return env.COURSE_ASCII ? 'COURSE_ASCII is set' : "the locale isn't UTF-8";
  if (env.TERM === 'linux') return 'the Linux console has a limited character set';
  return env.TERM === 'dumb' && env.ACCESSIBLE === '1'
    ? 'TERM=dumb is limited to ASCII'
    : undefined;
}
