import { expect, it } from 'vitest';
import { chooseLanguage } from './choose-language.ts';
import { listLocaleTags } from './locale.ts';

const chinese = 'zh_CN.UTF-8';
const english = 'en_US.UTF-8';

it.each([
  [{}, 'en'],
  [{ LANG: chinese }, 'zh-CN'],
  [{ LANG: chinese, LC_MESSAGES: english }, 'en'],
  [{ LC_MESSAGES: english, LC_ALL: chinese }, 'zh-CN'],
  [{ LC_ALL: english, LANGUAGE: 'fr:zh_CN' }, 'zh-CN'],
  [{ LANG: chinese, LC_MESSAGES: 'C', LANGUAGE: 'zh_CN' }, 'en'],
  [{ LANG: 'zh_CN.GBK' }, 'en'],
  [{ LANG: chinese, COURSE_ASCII: '1' }, 'en'],
  [{ LANG: chinese, TERM: 'linux' }, 'en'],
  [{ LANG: chinese, TERM: 'linux', COURSE_ASCII: '0' }, 'zh-CN'],
])('resolves the locale %j to %s', (env, language) => {
  expect(chooseLanguage(undefined, env).language).toBe(language);
});

it('falls back to the system locale when no variable is set', () => {
  expect(listLocaleTags({}, () => 'zh-CN')).toEqual(['zh-CN']);
  expect(listLocaleTags({ LANG: english }, () => 'zh-CN')).toEqual([english]);
});

it('prefers COURSE_LANGUAGE to the setting, and the setting to the locale', () => {
  expect(chooseLanguage('en', { LANG: chinese }).language).toBe('en');
  expect(chooseLanguage('en', { COURSE_LANGUAGE: 'zh' }).language).toBe('zh-CN');
});

it("uses the locale when the setting names a language that this version doesn't have", () => {
  expect(chooseLanguage('tlh', { LANG: chinese })).toEqual({ language: 'zh-CN', source: 'locale' });
});
