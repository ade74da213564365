import { afterEach, beforeEach, expect, it } from 'vitest';
import { readGoals } from '../../../../cluster/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { activateLanguage } from '../../../choose-language.ts';
import { createFixtureCluster } from '../../fixture/cluster.ts';
import { createFixtureContent } from '../../fixture/course.ts';
import { fixtureOutline } from '../../fixture/outline.ts';
import { partialProgress } from '../../fixture/ports.ts';
import { renderApp, small, type TestApp } from '../../testing/render-app.tsx';

let app: TestApp;

beforeEach(() => {
  activateLanguage('zh-CN');
  const goals = readGoals(courseRoot, 'zh-CN');
  const content = { ...createFixtureContent(fixtureOutline), goals: () => goals };
  const cluster = createFixtureCluster();
  while (cluster.advance());
  app = renderApp({ progress: partialProgress, cluster, real: { content } }, small);
  app.ports.goals.missing = '…';
});

afterEach(() => void activateLanguage('en'));

it.each([
  ['goal', ['r', 'enter', 'enter'], '由模型译自英文'],
  ['cluster', ['K', 'tab', 'tab'], '节点和 etcd 成员'],
])('shows the %s screens in Chinese', async (_, keys, expected) => {
  for (const key of keys) {
    app.press(key);
    await app.lastFrame();
    expect(await app.lastFrame()).not.toMatch(/::|\b(?:the|of|your?|press|goals?|easy)\b/i);
  }
  expect(await app.lastFrame()).toContain(expected);
});
