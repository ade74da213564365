import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot, getExerciseSteps } from '../../../grader/index.ts';
import { chinese, english } from '../../reading/testing/courses.ts';
import { listRoutes } from '../routes.ts';
import { typesetExercises } from './exercise-text.ts';

const texts = new Map([english, chinese].flatMap(typesetExercises));

it.each(['en', 'zh-CN'])('every step has its own section in the %s brief', (language) => {
  // The warm-up's three steps share one short list of rules.
  for (const exercise of readCatalog(courseRoot).filter(({ id }) => id !== 'start/warm-up')) {
    const { brief } = texts.get(`exercises/${exercise.id}.${language}.json`)!;
    const sections = [...brief.matchAll(/data-step="(\d+)"/g)].map(([, step]) => Number(step));
    expect
      .soft([...new Set(sections)], exercise.id)
      .toEqual(getExerciseSteps(exercise).map(({ number }) => number));
  }
});

it('no text tells the reader to press a key of the terminal UI', () => {
  const matches = JSON.stringify([...texts]).match(/(press|按) ?<code>.<\/code>/gi);
  expect(matches).toBeNull();
});

it('marks a brief with its language, and quotes translated rules', () => {
  expect(texts.get('exercises/start/warm-up.zh-CN.json')!.brief).toMatch(/^<div lang="zh-CN">/);
  expect(texts.get('exercises/start/warm-up.zh-CN.json')!.rules[0]!.translation).toContain('节点');
});

it.each(['en', 'zh-CN'])('every pass links to something that shows the file, in %s', (language) => {
  const hashes = listRoutes(english.outline).map(({ hash }) => `#${hash}`);
  for (const { id, lesson } of readCatalog(courseRoot)) {
    const link = /href="(.*?)"/.exec(texts.get(`exercises/${id}.${language}.json`)!.demo)![1]!;
    if (link.startsWith('#')) expect(hashes).toContain(link);
    else expect(link).toMatch(new RegExp(`^lessons/${lesson}/#.`));
  }
});
