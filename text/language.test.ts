import { expect, it } from 'vitest';
import { pickLanguage } from './language.ts';

it.each([
  ['zh_CN.UTF-8', 'zh-CN'],
  ['zh_SG', 'zh-CN'],
  ['zh', 'zh-CN'],
  ['zh-Hans', 'zh-CN'],
  ['zh-Hans-HK', 'zh-CN'],
  ['zh_TW.UTF-8', undefined],
  ['zh_HK', undefined],
  ['zh-Hant', undefined],
  ['zh_TW zh', undefined],
  ['zh_TW zh_CN', 'zh-CN'],
  ['fr zh', 'zh-CN'],
  ['en_GB zh_CN', 'en'],
  ['pt_PT@euro', 'pt-BR'],
  ['zh-!', undefined],
])('maps %s to %s', (tags, language) => {
  expect(pickLanguage(tags.split(' '), ['en', 'pt-BR', 'zh-CN'])).toBe(language);
});
