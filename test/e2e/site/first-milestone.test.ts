// Follows a new visitor from the front page to the first milestone. The keyboard only enters code.
// Set SCREENSHOTS to a directory to save a picture of every stop, and DARK=1 for dark mode.
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { courseRoot } from '../../../grader/index.ts';
import { frontAddress, localizeAddress } from '../../../web/frame/addresses.ts';
import { nightly } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';

const fitSolution = readFileSync(
  join(courseRoot, 'grader/answer-keys/scheduler/node-resources-fit/reference.ts'),
  'utf8',
);

const english = {
  language: 'en',
  replicas: '6 replicas',
  praise: 'Well done!',
  passed: 'Passed',
  firstLesson: 'Cluster architecture',
  secondLesson: 'Resource requests',
  hint: 'Show a hint',
  usesReference: 'uses the reference solution',
  milestone: 'Milestone 1 of 8 built',
  usesOwnCode: 'Your code runs',
  download: 'Download',
  watch: 'Watch it run',
  back: 'Back to the task',
  checkpoint: 'Checkpoint 1',
  twoLeft: '2 questions are left',
  skipped: 'task skipped',
  nextLesson: 'ReplicaSets',
  firstNode: 'the first',
  code: 'Code',
};

const chinese: typeof english = {
  language: 'zh-CN',
  replicas: '6 个副本',
  praise: '做得好',
  passed: '已通过',
  firstLesson: '集群架构',
  secondLesson: '资源请求',
  hint: '查看提示',
  usesReference: '参考答案',
  milestone: '里程碑 1/8 的代码已完成',
  usesOwnCode: '你的代码在模拟集群上运行',
  download: '下载',
  watch: '观看运行',
  back: '返回练习说明',
  checkpoint: '检查站 1',
  twoLeft: '还剩 2 道题',
  skipped: '任务已跳过',
  nextLesson: 'ReplicaSet',
  firstNode: '选第一个',
  code: '代码',
};

/**
 * Finds three English words in a row. It skips code, and what may quote English terms and sources:
 * a lesson's own text and the titles of other chapters.
 */
const findEnglishProse = `(() => {
  const page = document.body.cloneNode(true);
  const code = 'pre, code, noscript, .cm-editor, a[href^="https:"]';
  const quoting = 'article > :not(header, figure), .explanation, .course-parts, .later-milestones a[data-kind], .side details:not([open])';
  for (const each of page.querySelectorAll([code, quoting].join())) each.remove();
  return page.textContent.match(/[A-Za-z]+( [a-z]+){2,}/g) ?? [];
})()`;

describeInBrowsers((context) => {
  async function walk(texts: typeof english, width: number): Promise<void> {
    context.enableTypeChecker();
    const name = `${texts.language}-${width}`;
    const visitor = await context.visit(
      `milestone-${name}`,
      localizeAddress(frontAddress, texts.language),
    );
    const { tab } = visitor;
    const showPane = (pane: string) => width < 860 && visitor.click('#tabs button', pane);
    const inspect = async (stop: string) => {
      expect(await visitor.listA11yViolations(), stop).toEqual([]);
      expect(await tab.evaluate('document.documentElement.scrollWidth'), stop).toBeLessThanOrEqual(
        width,
      );
      if (texts !== english) expect.soft(await tab.evaluate(findEnglishProse), stop).toEqual([]);
      const folder = process.env.SCREENSHOTS;
      if (folder)
        writeFileSync(join(folder, `${context.name}-${name}-${stop}.png`), await tab.screenshot());
    };
    const readLesson = async (title: string, stop: string) => {
      await visitor.expectText('article h1').toContain(title);
      await visitor.click('.more > summary');
      await tab.evaluate(
        "document.querySelector('.simulation').scrollIntoView({ behavior: 'instant' })",
      );
      for (let click = 0; click < 4; click++)
        await visitor.click(':is([name=predict], [name=next])[aria-disabled=false]');
      await visitor.expectText('.simulation-now .simulation-entry > span').toBe('3');
      await inspect(stop);
      await visitor.click('a.next');
    };

    await tab.resize(width, 768);
    await visitor.waitFor(texts.replicas);
    await visitor.click('button', texts.firstNode);
    await visitor.click('.cm-line', 'const index');
    await tab.press('End');
    await visitor.insert('ready.sort((a,b)=>a.pods-b.pods);');
    await visitor.waitFor(texts.praise);
    await inspect('1-front');

    await visitor.click('#praise a');
    await visitor.expectText('#headline').toContain(texts.passed);
    await visitor.expectText('#cluster .node').toContain('node-2');
    await inspect('2-warm-up');
    await visitor.click('#next');
    await readLesson(texts.firstLesson, '3-lesson');
    await readLesson(texts.secondLesson, '4-lesson');

    await visitor.click('#hints button', texts.hint);
    await visitor.expectText('#cluster').toContain(texts.usesReference);
    await inspect('5-task');
    await showPane(texts.code);
    await visitor.paste(fitSolution);
    await visitor.waitFor(texts.milestone);
    await visitor.expectText('#cluster').toContain(texts.usesOwnCode);
    await inspect('6-milestone');
    await visitor.click('.milestone-reached button', texts.download);
    const zip = join(context.folder, 'my-cluster.zip');
    await expect.poll(() => existsSync(zip) && statSync(zip).size > 0).toBe(true);
    rmSync(zip);
    // WebKit's download bar takes some of the viewport.
    await tab.resize(width, 768);

    await visitor.click('#verdict a', texts.watch);
    await visitor.waitFor(texts.back);
    await visitor.skipScene();
    await visitor.expectText('.caption .pass').toContain('✓');
    await inspect('7-scene');
    await visitor.click('#next');
    await visitor.expectText('#page h1').toBe(texts.checkpoint);
    await visitor.expectText('#page a[href$="#scene/scheduler/node-resources-fit"]').toMatch(/\S/);
    await visitor.click('#page .choice.wrong summary');
    await visitor.expectText('#page .score').toMatch(/0.*3|3.*0/);
    await visitor.expectText('#page .choice.right[data-taken=true] p').toMatch(/\S/);
    await inspect('8-checkpoint');
    await visitor.click('.site-name');
    await visitor.expectText('#start-note').toBe(texts.checkpoint);
    await visitor.click('#start');
    await visitor.waitFor(texts.twoLeft);
    await visitor.click('#page .choice.right summary');
    await visitor.expectText('#page .score').toMatch(/1.*2|2.*1/);
    await visitor.click('#next');
    await context.expectDialog('confirm');
    await visitor.expectText('article h1').toBe(texts.nextLesson);
    await visitor.click('.site-name');
    await visitor.expectText('a[data-checkpoint]').toContain(texts.skipped);
    const catalogs = [...context.host.loaded.keys()].filter((path) => path.includes('/messages/'));
    expect(catalogs.length > 0).toBe(texts !== english);
  }

  // A walk checks every screen with axe, which takes WebKit minutes on a busy machine.
  describe.each([english, chinese])('in $language', { timeout: 900_000 }, (texts) => {
    // The walk in Chinese checks the most, because it also looks for untranslated text.
    const tier = texts === chinese ? {} : nightly;
    it('Next leads through the first milestone on a laptop', tier, () => walk(texts, 1366));
    it('Next leads through the first milestone on a phone', nightly, () => walk(texts, 390));
  });
});
